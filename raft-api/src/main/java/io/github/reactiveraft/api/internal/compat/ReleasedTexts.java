package io.github.reactiveraft.api.internal.compat;

import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The only place that reads the words of a message. Releases 0.1 to 0.5 send no {@link FailureReason}, and decide by
 * these words themselves, so this release must go on sending them. Only code that decodes an answer asks here.
 *
 * <p>Three answers have no room for a reason in any release, so their texts are constants of the wire: a
 * {@link Refused}, the list of routes, and the refusal of a page.
 */
public final class ReleasedTexts {

    /** The whole text of a {@link Refused}. */
    public static final String HANDSHAKE_FIRST = "The receiver has had no handshake from this start of the sender yet";

    /** The text of a {@link Refused}, before the name of the storage's health. */
    public static final String DISK_REFUSAL = "The disk takes no entries: ";

    /** Ends the rejection of a request that needs an upgrade. */
    public static final String NOT_YET = " yet: send it again when all members are upgraded and run";

    /** Begins the refusal of a page. */
    public static final String BAD_LIMIT = "The limit of a page must be at least 1, but is ";

    /** Ends the refusal of a page. */
    public static final String BAD_CURSOR = " is not the cursor of a page of this range";

    private static final Pattern BAD_PAGE = Pattern.compile("(?s)" + BAD_LIMIT + "-?\\d+|'.*'" + BAD_CURSOR);
    private static final Pattern ROUTES = Pattern.compile("; there are (raft/v1/([^/]+)/([^/]+)/)\\[([^]]*)");

    /** The first match counts. The first two go on with a user's text, which may contain any of the others. */
    private static final List<Map.Entry<Pattern, FailureReason>> FAILURES = List.of(
            row("^Cannot be decoded", FailureReason.UNDECODABLE),
            row("^The query failed", FailureReason.QUERY_FAILED),
            row("does not know this question", FailureReason.UNKNOWN_QUESTION),
            row(ROUTES.pattern(), FailureReason.UNKNOWN_ROUTE),
            row("(^|: )OTHER_CLUSTER ", FailureReason.OTHER_CLUSTER_ID),
            row("is a host, and knows no group", FailureReason.NO_SUCH_GROUP),
            row("read them again|Another change has replaced", FailureReason.CONCURRENT_CHANGE),
            row("The cluster is not at feature level", FailureReason.FEATURE_LEVEL_TOO_LOW),
            row(NOT_YET + "$", FailureReason.NOT_IN_SCHEMA_YET),
            row("The service has no (command|query) 'raft-", FailureReason.UNKNOWN_BUILT_IN),
            row("takes the fields 'key' and 'command', and no others", FailureReason.UNKNOWN_KEY_ALIAS),
            row(
                    "and perhaps 'alias', and no others|A built-in command takes no idempotency key",
                    FailureReason.UNKNOWN_KEY_OPTION),
            row("an event that its consumer has passed long ago", FailureReason.OLD_DELIVERY));

    private static final Map<String, FailureReason> REFUSALS = Map.of(
            HANDSHAKE_FIRST,
            FailureReason.HANDSHAKE_FIRST,
            DISK_REFUSAL + "FULL",
            FailureReason.DISK_FULL,
            DISK_REFUSAL + "STALLED",
            FailureReason.DISK_STALLED);

    private ReleasedTexts() {}

    /** The routes that a member lists when it rejects one. Each is the prefix and an operation. */
    public record Routes(String prefix, String cluster, String group, List<String> operations) {}

    /** The name of the reason to send with a failure. Empty if it has none, and its words do not suggest one. */
    public static String nameToSend(Throwable failure) {
        FailureReason reason = FailureReason.of(failure);
        boolean isPlain = reason == FailureReason.UNSPECIFIED
                && reasonOf("", String.valueOf(failure.getMessage())) == FailureReason.UNSPECIFIED;
        return isPlain ? "" : reason.name();
    }

    /** The reason that came by name, or what the text stands for if the name is empty. */
    public static FailureReason reasonOf(String name, String text) {
        if (!name.isEmpty()) {
            return FailureReason.named(name);
        }
        return FAILURES.stream()
                .filter(row -> row.getKey().matcher(text).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(FailureReason.UNSPECIFIED);
    }

    /** What the text of a refusal adds to its {@link Refused#reason}. */
    public static FailureReason reasonOf(Refused refused) {
        return refused.reason() == Refused.Reason.GROUP && refused.message().contains("'_hosts'")
                ? FailureReason.HOST_AND_SINGLE_NODE
                : REFUSALS.getOrDefault(refused.message(), FailureReason.UNSPECIFIED);
    }

    /** The text of a refusal without the advice behind the colon. */
    public static String withoutAdvice(Refused refused) {
        return refused.message().replaceFirst(": .*", "");
    }

    /** Empty unless the reason is {@link FailureReason#UNKNOWN_ROUTE}. */
    public static Optional<Routes> routesOf(Throwable failure) {
        return ROUTES.matcher(String.valueOf(failure.getMessage()))
                .results()
                .filter(list -> FailureReason.UNKNOWN_ROUTE.isReasonOf(failure))
                .map(list -> new Routes(
                        list.group(1),
                        list.group(2),
                        list.group(3),
                        List.of(list.group(4).split(", ", -1))))
                .findFirst();
    }

    /** Whether the whole text of a service's refusal is that for a wrong limit or cursor. */
    public static boolean isBadPage(String text) {
        return BAD_PAGE.matcher(text).matches();
    }

    private static Map.Entry<Pattern, FailureReason> row(String words, FailureReason reason) {
        return Map.entry(Pattern.compile(words), reason);
    }
}
