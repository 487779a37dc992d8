package io.github.reactiveraft.examples.kv;

import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * Changes the store. Keys take 1 to 1,024 bytes of UTF-8, values up to 512 KiB, and times to live 1 ms to 36,500 days,
 * cut to milliseconds; constructors throw {@link IllegalArgumentException} for anything else.
 */
public sealed interface KvCommand {

    /** One byte for the type, then the record's parts. */
    Codec<KvCommand> CODEC = Codec.of(KvCommand::encode, KvCommand::decode);

    /** The key to change. */
    String key();

    /**
     * Stores a value; the result is {@link KvOutput.Done}.
     *
     * @param key the key
     * @param value the new value
     * @param timeToLive when it expires, or empty for never, even if the value before had a time to live
     */
    record Put(String key, String value, Optional<Duration> timeToLive) implements KvCommand {

        /** Checks the sizes. */
        public Put {
            SizeLimits.checkKey(key);
            SizeLimits.checkValue(value);
            timeToLive = SizeLimits.timeToLive(timeToLive);
        }
    }

    /**
     * Stores a value if the key has the expected one; the result is {@link KvOutput.Done} in both cases.
     *
     * @param key the key
     * @param expected the value that the key must have, or empty if it must be absent
     * @param value the new value; together with the expected one at most 1,000 KiB
     * @param timeToLive as in {@link Put}
     */
    record CompareAndSet(String key, Optional<String> expected, String value, Optional<Duration> timeToLive)
            implements KvCommand {

        /** Checks the sizes. */
        public CompareAndSet {
            SizeLimits.checkKey(key);
            expected.ifPresent(SizeLimits::checkValue);
            SizeLimits.checkValue(value);
            SizeLimits.checkPair(expected.orElse(""), value);
            timeToLive = SizeLimits.timeToLive(timeToLive);
        }
    }

    /**
     * Removes a key; the result is {@link KvOutput.Done}, which tells whether it existed.
     *
     * @param key the key
     */
    record Delete(String key) implements KvCommand {

        /** Checks the size. */
        public Delete {
            SizeLimits.checkKey(key);
        }
    }

    private static byte[] encode(KvCommand command) {
        if (command instanceof Put put) {
            return new Encoder(0)
                    .text(put.key())
                    .text(put.value())
                    .number(millis(put.timeToLive()))
                    .bytes();
        }
        if (command instanceof CompareAndSet swap) {
            return new Encoder(1)
                    .text(swap.key())
                    .optionalText(swap.expected())
                    .text(swap.value())
                    .number(millis(swap.timeToLive()))
                    .bytes();
        }
        return new Encoder(2).text(command.key()).bytes();
    }

    private static KvCommand decode(ByteBuffer bytes) {
        Decoder parts = new Decoder(bytes);
        int kind = parts.kind();
        return switch (kind) {
            case 0 -> parts.whole(new Put(parts.text(), parts.text(), timeToLive(parts.number())));
            case 1 ->
                parts.whole(new CompareAndSet(
                        parts.text(), parts.optionalText(), parts.text(), timeToLive(parts.number())));
            case 2 -> parts.whole(new Delete(parts.text()));
            default -> throw new IllegalArgumentException("Unknown kind of command: " + kind);
        };
    }

    private static long millis(Optional<Duration> timeToLive) {
        return timeToLive.map(Duration::toMillis).orElse(0L);
    }

    private static Optional<Duration> timeToLive(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
    }
}
