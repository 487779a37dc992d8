package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;

/** The commands, queries and answers of the catalog are text; see {@code docs/internals/hosts.md}. */
public class CatalogCodecs implements Codecs<String, String, String> {
    /** The result of a command that was carried out. Any other result says why it was not. */
    public static final String DONE = "";

    /** The query for all hosts and groups. A name may follow, which leaves out the groups of all other names. */
    public static final String PLACEMENT = "placement ";

    @Override
    public Codec<String> commandCodec() {
        return Codec.utf8();
    }

    @Override
    public Codec<String> queryCodec() {
        return Codec.utf8();
    }

    @Override
    public Codec<String> resultCodec() {
        return Codec.utf8();
    }
}
