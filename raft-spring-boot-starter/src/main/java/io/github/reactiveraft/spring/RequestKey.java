package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.internal.json.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Idempotency-Key} of a request, and whose it is.
 *
 * @param value empty if the header is malformed
 * @param user null for a guest
 * @param credentials the headers that may tell guests apart
 */
record RequestKey(String value, @Nullable String user, List<String> credentials) {

    static final String HEADER = "Idempotency-Key";
    static final int MAX_LENGTH = 255;

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}");

    /** UUIDs and ULIDs, but neither hashes nor padded numbers, which two callers can have in common. */
    private static final Pattern RANDOM = Pattern.compile("(?i)(?<![0-9a-z])(?!0{8}|f{8})("
            + "[0-9a-f]{8}-[0-9a-f]{4}-(?![35])[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"
            + "|[0-9a-f]{12}[47][0-9a-f]{3}[89ab][0-9a-f]{15}"
            + "|(?![0-9]{26})[0-7][0-9a-hjkmnp-tv-z]{25})(?![0-9a-z])");

    private static final Pattern CREDENTIAL =
            Pattern.compile("(?!user-agent).*(auth|cookie|token|api-?key|session|user|tenant).*");

    /** Cookies, and the tokens that repeat one. */
    private static final Pattern COOKIE = Pattern.compile("[^:]*(cookie|[cx]srf)");

    /** @param headers by their names in lower case */
    static RequestKey of(SortedMap<String, List<String>> headers, @Nullable Principal principal) {
        List<String> values = headers.getOrDefault(HEADER.toLowerCase(Locale.ROOT), List.of());
        String value = values.size() == 1 ? unquoted(values.get(0).strip()) : "";
        return new RequestKey(
                value.length() > MAX_LENGTH ? "" : value,
                nameOf(principal),
                headers.entrySet().stream()
                        .filter(header -> CREDENTIAL.matcher(header.getKey()).matches())
                        .map(header -> header.getKey() + ": " + header.getValue())
                        .toList());
    }

    /** The header's standard asks for quotes, and most clients send none. */
    private static String unquoted(String value) {
        return value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"")
                ? value.substring(1, value.length() - 1).replaceAll("\\\\(.)", "$1")
                : value;
    }

    /** Spring Security can give all anonymous callers one principal. */
    private static @Nullable String nameOf(@Nullable Principal principal) {
        String name = principal == null || principal.getClass().getSimpleName().startsWith("Anonymous")
                ? null
                : principal.getName();
        return name == null || name.isEmpty() ? null : name;
    }

    /** Callers that cannot be told apart must not be able to choose the same key by chance. */
    boolean isUsable() {
        return user != null || UUID.matcher(value).find() || isRandom();
    }

    /** Whether a repetition is recognised only while its credentials stay the same. */
    boolean dependsOnCredentials() {
        return user == null && !isRandom() && !credentials.isEmpty();
    }

    private boolean isRandom() {
        return RANDOM.matcher(value).find();
    }

    /** A random key is a secret itself, so it needs no cookies to keep guests apart. */
    private List<String> relevantCredentials() {
        return isRandom()
                ? credentials.stream()
                        .filter(header -> !COOKIE.matcher(header).lookingAt())
                        .toList()
                : credentials;
    }

    /**
     * A text that is equal for a request and its repetitions. If the key is random, this leaves out the credentials, so
     * that a repetition is recognised even after they have changed.
     */
    String identity() {
        return isRandom() ? prefixWith(List.of()) : prefix();
    }

    /** The start of the idempotency keys of the request's commands. Only a caller with this prefix gets the results. */
    String prefix() {
        return prefixWith(relevantCredentials());
    }

    /** The {@link #prefix} as older instances compute it, with the cookies; see {@link LegacyGuestKeys}. */
    String formerPrefix() {
        return UUID.matcher(value).find() ? prefixWith(credentials) : prefix();
    }

    private String prefixWith(List<String> headers) {
        // A header has no line breaks, so different callers and keys give different texts.
        String text = value + (user == null ? "\nanonymous\n" + String.join("\n", headers) : "\nuser\n" + user);
        return "http/"
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(Hashes.sha256(text.getBytes(StandardCharsets.UTF_8)));
    }
}
