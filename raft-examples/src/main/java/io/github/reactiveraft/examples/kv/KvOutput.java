package io.github.reactiveraft.examples.kv;

import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Results of commands, answers to queries, and change events. The version of a key is the log index of the command that
 * wrote it, so it grows with every write, even after the key was removed; an absent key has version 0.
 */
public sealed interface KvOutput {

    /** One byte for the type, then the record's parts. */
    Codec<KvOutput> CODEC = Codec.of(KvOutput::encode, KvOutput::decode);

    /**
     * The result of a command.
     *
     * @param isDone whether it changed the key: false if the key did not have the expected value, or was absent already
     * @param before the key's value before the command
     * @param version the key's version afterwards
     */
    record Done(boolean isDone, Optional<String> before, long version) implements KvOutput {

        /** Checks the value and the version. */
        public Done {
            before.ifPresent(SizeLimits::checkValue);
            if (version < 0) {
                throw new IllegalArgumentException("Not a version: " + version);
            }
        }
    }

    /**
     * The value of a key.
     *
     * @param value empty if the key is absent
     * @param version the key's version
     */
    record Value(Optional<String> value, long version) implements KvOutput {

        /** Checks that value and version fit together. */
        public Value {
            value.ifPresent(SizeLimits::checkValue);
            SizeLimits.checkVersion(version, value.isPresent());
        }
    }

    /**
     * A page of keys in ascending order.
     *
     * @param entries up to 1,000, fewer if their values are long
     * @param isComplete whether no more keys follow
     */
    record Entries(List<Stored> entries, boolean isComplete) implements KvOutput {

        /** Copies the list. */
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /** A change of a key, for watchers. */
    sealed interface KeyChange extends KvOutput {

        /** The key that changed. */
        String key();

        /** The version of the new value, or of the removed one. */
        long version();
    }

    /**
     * A key has a new value; in {@link Entries}, its present value.
     *
     * @param key the key
     * @param value its value
     * @param version the value's version
     */
    record Stored(String key, String value, long version) implements KeyChange {

        /** Checks the sizes and the version. */
        public Stored {
            SizeLimits.checkKey(key);
            SizeLimits.checkValue(value);
            SizeLimits.checkVersion(version, true);
        }
    }

    /**
     * A key was removed.
     *
     * @param key the key
     * @param version the version of the removed value
     * @param isExpired whether it expired; otherwise a command deleted it
     */
    record Removed(String key, long version, boolean isExpired) implements KeyChange {

        /** Checks the size and the version. */
        public Removed {
            SizeLimits.checkKey(key);
            SizeLimits.checkVersion(version, true);
        }
    }

    private static byte[] encode(KvOutput output) {
        if (output instanceof Done done) {
            return new Encoder(0)
                    .flag(done.isDone())
                    .optionalText(done.before())
                    .number(done.version())
                    .bytes();
        }
        if (output instanceof Value value) {
            return new Encoder(1)
                    .optionalText(value.value())
                    .number(value.version())
                    .bytes();
        }
        if (output instanceof Entries page) {
            Encoder parts = new Encoder(2).flag(page.isComplete());
            page.entries().forEach(entry -> encode(entry, parts));
            return parts.bytes();
        }
        if (output instanceof Stored stored) {
            return encode(stored, new Encoder(3)).bytes();
        }
        Removed removed = (Removed) output;
        return new Encoder(4)
                .text(removed.key())
                .number(removed.version())
                .flag(removed.isExpired())
                .bytes();
    }

    private static Encoder encode(Stored stored, Encoder parts) {
        return parts.text(stored.key()).text(stored.value()).number(stored.version());
    }

    private static KvOutput decode(ByteBuffer bytes) {
        Decoder parts = new Decoder(bytes);
        int kind = parts.kind();
        return switch (kind) {
            case 0 -> parts.whole(new Done(parts.flag(), parts.optionalText(), parts.number()));
            case 1 -> parts.whole(new Value(parts.optionalText(), parts.number()));
            case 2 -> page(parts);
            case 3 -> parts.whole(stored(parts));
            case 4 -> parts.whole(new Removed(parts.text(), parts.number(), parts.flag()));
            default -> throw new IllegalArgumentException("Unknown kind of output: " + kind);
        };
    }

    private static Entries page(Decoder parts) {
        boolean isComplete = parts.flag();
        List<Stored> entries = new ArrayList<>();
        while (parts.hasMore()) {
            entries.add(stored(parts));
        }
        return new Entries(entries, isComplete);
    }

    private static Stored stored(Decoder parts) {
        return new Stored(parts.text(), parts.text(), parts.number());
    }
}
