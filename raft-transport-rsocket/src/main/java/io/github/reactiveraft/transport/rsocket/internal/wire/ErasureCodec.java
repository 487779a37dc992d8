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
    private static final String FIGURES = "figures";

    private ErasureCodec() {}

    public static String encode(Erasure erasure) {
        StringJoiner lines = new StringJoiner("\n");
        long expiry = erasure.resultsExpireAt().orElse(Instant.EPOCH).toEpochMilli();
        lines.add(Fields.line(erasure.index(), erasure.sessionsWithResults(), expiry, erasure.members()));
        erasure.leftovers().forEach(leftover -> lines.add(Fields.line(LEFTOVER, Fields.escape(leftover))));
        erasure.figures()
                .map(figures -> figures.entrySet().stream()
                        .map(figure -> " " + Fields.line(Fields.escape(figure.getKey()), figure.getValue()))
                        .reduce(FIGURES, String::concat))
                .ifPresent(lines::add);
        return lines.toString();
    }

    /** Ignores the lines and trailing fields of later releases. Throws {@link IllegalArgumentException}. */
    public static Erasure decode(String text) {
        List<String> leftovers =
                lines(text, LEFTOVER).map(line -> Fields.unescape(line.text())).toList();
        Fields first = new Fields(text.lines().findFirst().orElse(""));
        Erasure erasure = Erasure.of(Long.parseLong(first.text()), leftovers)
                .withStoredResults(Integer.parseInt(first.text()), Instant.ofEpochMilli(Long.parseLong(first.text())))
                .withMembers(first.hosts());
        return lines(text, FIGURES)
                .map(ErasureCodec::figures)
                .map(erasure::withFigures)
                .findFirst()
                .orElse(erasure);
    }

    /** The further fields of the lines that begin with this word. */
    private static Stream<Fields> lines(String text, String word) {
        return text.lines().map(Fields::new).filter(line -> line.text().equals(word));
    }

    private static Map<String, Long> figures(Fields line) {
        Map<String, Long> figures = new TreeMap<>();
        while (line.hasMore()) {
            figures.put(Fields.unescape(line.text()), line.number());
        }
        return figures;
    }
}
