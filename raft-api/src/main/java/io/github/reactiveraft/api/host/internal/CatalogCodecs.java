package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import java.util.regex.Pattern;

/** The commands, queries and answers of the catalog are text; see {@code docs/internals/hosts.md}. */
public class CatalogCodecs implements Codecs<String, String, String> {
    /** The result of a command that was carried out. Any other result says why it was not. */
    public static final String DONE = "";

    /** The query for all hosts and groups. A name may follow, which leaves out the groups of all other names. */
    public static final String PLACEMENT = "placement ";

    /**
     * The command version that brought learners, preferred leaders and "up to", and the feature level that it needs.
     */
    public static final int FULL_SPECS = 2;

    /** The command version that brought {@link #MAKE_MAIN}, and the feature level that it needs. */
    public static final int FORMER_NAMES = 3;

    /** The command that lets a group, whose name follows, answer clients that name none. */
    public static final String MAKE_MAIN = "make-main";

    private static final Pattern FULL_SPEC = Pattern.compile("^(create|update) ([^ :\n]*:){6}", Pattern.MULTILINE);

    /** A host that knows only command version 1 would refuse a full spec while the others carry it out. */
    @Override
    public int commandVersionOf(String command) {
        if (command.lines().anyMatch(line -> line.startsWith(MAKE_MAIN))) {
            return FORMER_NAMES;
        }
        return FULL_SPEC.matcher(command).find() ? FULL_SPECS : 1;
    }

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
