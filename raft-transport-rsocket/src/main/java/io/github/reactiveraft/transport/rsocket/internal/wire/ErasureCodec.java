package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.session.Fields;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;

/** The answer to the route {@code erase} as text; see {@code docs/reference/protocol.md}. */
public final class ErasureCodec {

    private static final String LEFTOVER = "leftover";

    private ErasureCodec() {}

    public static String encode(Erasure erasure) {
        StringJoiner lines = new StringJoiner("\n");
        long expiry = erasure.resultsExpireAt().orElse(Instant.EPOCH).toEpochMilli();
        lines.add(Fields.line(erasure.index(), erasure.sessionsWithResults(), expiry, erasure.members()));
        erasure.leftovers().forEach(leftover -> lines.add(Fields.line(LEFTOVER, Fields.escape(leftover))));
        return lines.toString();
    }

    /** Ignores the lines and trailing fields of later releases. Throws {@link IllegalArgumentException}. */
    public static Erasure decode(String text) {
        List<String> leftovers = text.lines()
                .filter(line -> line.startsWith(LEFTOVER + " "))
                .map(line -> Fields.unescape(new Fields(line.substring(LEFTOVER.length() + 1)).text()))
                .toList();
        Fields first = new Fields(text.lines().findFirst().orElse(""));
        return Erasure.of(Long.parseLong(first.text()), leftovers)
                .withStoredResults(Integer.parseInt(first.text()), Instant.ofEpochMilli(Long.parseLong(first.text())))
                .withMembers(first.hosts());
    }
}
