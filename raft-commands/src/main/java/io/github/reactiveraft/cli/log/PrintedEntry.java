package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.LogEntry;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.cli.json.ClusterIdFields;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A printed log entry.
 *
 * @param time the log's time in ISO 8601
 * @param bytes the length of the payload
 * @param decoded what the application knows of the entry
 * @param members the members that the entry brings, for people to read; null if it changes none
 * @param cluster the identity that the entry gives the cluster; null if it gives none
 * @param payload the payload in hex
 */
record PrintedEntry(
        long index,
        long term,
        EntryType type,
        String time,
        int bytes,
        Map<String, Optional<?>> decoded,
        @Nullable String members,
        @Nullable ClusterIdentity cluster,
        String payload) {

    /** The most digits of a payload that is shown in the terminal. */
    private static final int HEX_DIGITS = 64;

    /** Likewise for the characters of a text. */
    private static final int TEXT_LENGTH = 1_000;

    static PrintedEntry of(LogEntry entry, Map<String, Optional<?>> decoded) {
        Proposal proposal = entry.proposal();
        byte[] payload = new byte[proposal.payload().length()];
        proposal.payload().copyTo(payload, 0);
        return new PrintedEntry(
                entry.id().index(),
                entry.id().term(),
                proposal.type(),
                Instant.ofEpochMilli(entry.timestamp()).toString(),
                payload.length,
                decoded,
                proposal.type() == EntryType.MEMBERSHIP
                        ? MembershipCodec.decode(proposal.payload().buffer()).toString()
                        : null,
                proposal.type() == EntryType.MEMBERSHIP ? identity(entry) : null,
                HexFormat.of().formatHex(payload));
    }

    private static @Nullable ClusterIdentity identity(LogEntry entry) {
        long index = entry.id().index();
        return EntryBatch.encode(index, entry.id().term(), entry.timestamp(), List.of(entry.proposal()))
                .clusterIdentity(index)
                .orElse(null);
    }

    Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("index", index);
        fields.put("term", term);
        fields.put("type", type);
        fields.put("time", time);
        fields.put("bytes", bytes);
        fields.putAll(decoded);
        fields.put("members", members);
        if (cluster != null) {
            fields.put("clusterId", ClusterIdFields.id(cluster));
            fields.put("parentClusterId", ClusterIdFields.parent(cluster));
        }
        fields.put("payload", payload);
        payloadText().ifPresent(text -> fields.put("text", text));
        return fields;
    }

    String text() {
        String line = String.format(
                Locale.ROOT, "%10d %6d %-7s %-24s %7d %s", index, term, typeName(), time, bytes, command());
        return line.stripTrailing();
    }

    /** At most seven letters, the width of the column. */
    private String typeName() {
        return switch (type) {
            case OPEN_SESSION -> "SESSION";
            case MEMBERSHIP -> "MEMBERS";
            default -> type.name();
        };
    }

    private String command() {
        String known = decoded.entrySet().stream()
                .flatMap(field -> field.getValue().map(value -> field.getKey() + " " + value).stream())
                .collect(Collectors.joining(", "));
        if (!known.isEmpty()) {
            return known;
        }
        if (members != null) {
            return cluster == null ? members : members + ", cluster id " + cluster;
        }
        // Up to eight bytes are shown in hex too, because they may be a number that only looks like text.
        String prefix = bytes <= Long.BYTES ? payload + " " : "";
        return payloadText()
                .map(text -> prefix + forTerminal(text))
                .orElse(payload.length() <= HEX_DIGITS ? payload : payload.substring(0, HEX_DIGITS) + "...");
    }

    /** Empty unless this is a command in UTF-8, whose only control characters are tabs and line breaks. */
    private Optional<String> payloadText() {
        if (type != EntryType.COMMAND) {
            return Optional.empty();
        }
        byte[] raw = HexFormat.of().parseHex(payload);
        String text = new String(raw, StandardCharsets.UTF_8);
        boolean isText = !text.isBlank()
                && Arrays.equals(raw, text.getBytes(StandardCharsets.UTF_8))
                && text.chars().noneMatch(c -> Character.isISOControl(c) && "\t\n\r".indexOf(c) < 0);
        return isText ? Optional.of(text) : Optional.empty();
    }

    /** One line, without characters that are invisible or change the direction of writing. */
    private static String forTerminal(String text) {
        String shown = text.codePoints()
                .limit(TEXT_LENGTH)
                .mapToObj(PrintedEntry::escaped)
                .collect(Collectors.joining());
        return text.codePointCount(0, text.length()) > TEXT_LENGTH ? shown + "..." : shown;
    }

    private static String escaped(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL -> "\\" + "tnr".charAt("\t\n\r".indexOf(character));
            case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                String.format(Locale.ROOT, "\\u%04x", character);
            default -> Character.toString(character);
        };
    }
}
