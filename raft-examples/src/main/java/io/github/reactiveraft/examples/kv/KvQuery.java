package io.github.reactiveraft.examples.kv;

import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;

/** Queries of the store. */
public sealed interface KvQuery {

    /** One byte for the type, then the record's parts. */
    Codec<KvQuery> CODEC = Codec.of(KvQuery::encode, KvQuery::decode);

    /**
     * Reads the value of a key; the answer is a {@link KvOutput.Value}.
     *
     * @param key the key
     */
    record Get(String key) implements KvQuery {

        /** Checks the size. */
        public Get {
            SizeLimits.checkKey(key);
        }
    }

    /**
     * Lists keys in ascending order, page by page; the answer is {@link KvOutput.Entries}.
     *
     * @param prefix lists only keys that begin with it; empty for all
     * @param after lists only keys after this one: the last key of the page before, or empty for the first page
     */
    record List(String prefix, String after) implements KvQuery {

        /** Checks the sizes. */
        public List {
            SizeLimits.checkPrefix(prefix);
            SizeLimits.checkPrefix(after);
        }
    }

    private static byte[] encode(KvQuery query) {
        if (query instanceof Get read) {
            return new Encoder(0).text(read.key()).bytes();
        }
        List list = (List) query;
        return new Encoder(1).text(list.prefix()).text(list.after()).bytes();
    }

    private static KvQuery decode(ByteBuffer bytes) {
        Decoder parts = new Decoder(bytes);
        int kind = parts.kind();
        return switch (kind) {
            case 0 -> parts.whole(new Get(parts.text()));
            case 1 -> parts.whole(new List(parts.text(), parts.text()));
            default -> throw new IllegalArgumentException("Unknown kind of query: " + kind);
        };
    }
}
