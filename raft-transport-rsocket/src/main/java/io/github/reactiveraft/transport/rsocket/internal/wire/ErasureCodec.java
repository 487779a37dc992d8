package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.session.Fields;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The answer to the route {@code erase} as text; see {@code docs/reference/protocol.md}. */
public final class ErasureCodec {

    private static final String LEFTOVER = "leftover";
    private static final String GROUP = "group";

    private ErasureCodec() {}

    public static String encode(Erasure erasure) {
        StringJoiner lines = new StringJoiner("\n");
        long expiry = erasure.resultsExpireAt().orElse(Instant.EPOCH).toEpochMilli();
        lines.add(Fields.line(erasure.index(), erasure.sessionsWithResults(), expiry, erasure.hasDroppedChanges()));
        erasure.leftovers().forEach(leftover -> lines.add(Fields.line(LEFTOVER, Fields.escape(leftover))));
        erasure.hostGroups()
                .forEach((group, sentences) -> lines.add(Fields.line(
                        GROUP,
                        Fields.escape(group),
                        sentences.stream().map(Fields::escape).toList())));
        return lines.toString();
    }

    /** Ignores the lines and trailing fields of later releases. Throws {@link IllegalArgumentException}. */
    public static Erasure decode(String text) {
        List<String> leftovers = linesOf(LEFTOVER, text)
                .map(line -> Fields.unescape(line.text()))
                .toList();
        Map<String, List<String>> groups = new TreeMap<>();
        linesOf(GROUP, text)
                .forEach(line -> groups.put(Fields.unescape(line.text()), List.copyOf(line.set(Fields::unescape))));
        Fields first = new Fields(text.lines().findFirst().orElse(""));
        Erasure erasure = Erasure.of(Long.parseLong(first.text()), leftovers)
                .withStoredResults(Integer.parseInt(first.text()), Instant.ofEpochMilli(Long.parseLong(first.text())))
                .withHost(List.of(), groups);
        return first.hasMore() && first.flag() ? erasure.withDroppedChanges() : erasure;
    }

    private static Stream<Fields> linesOf(String type, String text) {
        return text.lines()
                .filter(line -> line.startsWith(type + " "))
                .map(line -> new Fields(line.substring(type.length() + 1)));
    }
}
