package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.json.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.method.HandlerMethod;
import reactor.core.publisher.Mono;

/**
 * An HTTP request with an {@code Idempotency-Key}. Each of its commands gets a key that is made of the caller, the
 * header, and the number of the command among those for its shard. For any thread.
 */
final class KeyedRequest {

    static final String HEADER = "Idempotency-Key";

    /** Its key in a Reactor context, and among the attributes of a servlet's request. */
    static final String NAME = KeyedRequest.class.getName();

    private static final int MAX_LENGTH = 255;
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-?\\p{XDigit}{4}){3}-?\\p{XDigit}{12}");
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?!user-agent).*(auth|cookie|token|api-?key|session|user|tenant).*");

    private final IdempotencyKeys keys;
    private final List<String> values;
    private final @Nullable String user;
    private final List<String> credentials = new ArrayList<>();
    private final Supplier<@Nullable Object> handler;
    private final IdentityHashMap<Object, Integer> counts = new IdentityHashMap<>();

    /** Failed or cancelled. If the controller submits one of them again, it must not get a second key. */
    private final List<Keyed> unfinished = new ArrayList<>();

    private volatile boolean hasCommands;
    private volatile @Nullable Refusal reused;

    private record Keyed(Object shard, Command<?> command, String key) {}

    /** @param headers by their names in lower case */
    KeyedRequest(
            IdempotencyKeys keys,
            SortedMap<String, List<String>> headers,
            @Nullable Principal principal,
            Supplier<@Nullable Object> handler) {
        this.keys = keys;
        this.values = headers.getOrDefault(HEADER.toLowerCase(Locale.ROOT), List.of());
        this.user = nameOf(principal);
        this.handler = handler;
        headers.forEach((name, texts) -> {
            if (CREDENTIAL.matcher(name).matches()) {
                credentials.add(name + ": " + texts);
            }
        });
    }

    /** Spring Security can give all anonymous callers one principal. */
    private static @Nullable String nameOf(@Nullable Principal principal) {
        String name = principal == null || principal.getClass().getSimpleName().startsWith("Anonymous")
                ? null
                : principal.getName();
        return name == null || name.isEmpty() ? null : name;
    }

    /** @param plain the command without a key */
    <R> Mono<R> submit(Command<R> command, Object shard, Function<String, Mono<R>> send, Mono<R> plain) {
        hasCommands = true;
        if (isLeftToController()) {
            return plain;
        }
        String key = values.size() == 1 ? unquoted(values.get(0).strip()) : "";
        if (key.isEmpty() || key.length() > MAX_LENGTH) {
            return invalid("Send one " + HEADER + " of 1 to " + MAX_LENGTH + " characters");
        }
        // Callers that cannot be told apart must not be able to choose the same key by chance.
        if (user == null && !UUID.matcher(key).find()) {
            return isStrict()
                    ? invalid("The " + HEADER + " of an anonymous caller must be a random UUID")
                    : withoutKey("the request has no Principal, and its key is not a UUID", plain);
        }
        if (user == null && !credentials.isEmpty()) {
            keys.warnOnce(route()
                    + " gets credentials or cookies, but no Principal. If they change before a request is"
                    + " repeated, its "
                    + HEADER + " does not protect it: set the Principal in a filter");
            if (isStrict()) {
                return invalid("The " + HEADER + " cannot be used, because the credentials or cookies name no user");
            }
        }
        Keyed keyed = next(shard, command, key);
        return tracked(keyed, send.apply(keyed.key()))
                .onErrorResume(
                        failure -> !isStrict() && LegacyLeader.hasRejectedKey(failure),
                        failure -> withoutKey("the cluster is not at feature level 2 yet", plain));
    }

    /** A command on a thread that knows nothing of the request cannot be refused, but it can be reported. */
    void onAnswered(String method, int status) {
        if (!hasCommands
                && status < 400
                && !Set.of("GET", "HEAD", "OPTIONS").contains(method)
                && !isLeftToController()) {
            keys.warnOnce(route() + " has got an " + HEADER
                    + ", but no command has used it. If it submits commands, return their Mono,"
                    + " or call submit(command, key)");
        }
    }

    private boolean isStrict() {
        return keys.mode() == RaftProperties.KeyMode.STRICT;
    }

    private boolean isLeftToController() {
        return !isStrict()
                && handler.get() instanceof HandlerMethod method
                && Stream.of(method.getMethodParameters()).anyMatch(KeyedRequest::isHeader);
    }

    private static boolean isHeader(MethodParameter parameter) {
        RequestHeader header = parameter.getParameterAnnotation(RequestHeader.class);
        return header != null && (HEADER.equalsIgnoreCase(header.name()) || HEADER.equalsIgnoreCase(header.value()));
    }

    /** The header's standard asks for quotes, and most clients send none. */
    private static String unquoted(String value) {
        return value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"")
                ? value.substring(1, value.length() - 1).replaceAll("\\\\(.)", "$1")
                : value;
    }

    private static <R> Mono<R> invalid(String reason) {
        return Mono.error(new RequestBodies.UnreadableException(400, reason, null));
    }

    private <R> Mono<R> withoutKey(String reason, Mono<R> plain) {
        keys.warnOnce(route() + " ignores the " + HEADER + ", so a repeated request runs again: " + reason
                + ". To refuse such requests, set raft.web.idempotency-keys=strict");
        return plain;
    }

    private String route() {
        return handler.get() instanceof HandlerMethod method ? method.toString() : "A route";
    }

    private synchronized Keyed next(Object shard, Command<?> command, String key) {
        for (Keyed earlier : unfinished) {
            if (earlier.shard().equals(shard) && earlier.command().equals(command)) {
                unfinished.remove(earlier);
                return earlier;
            }
        }
        // A header has no line breaks, so different callers and keys give different texts.
        String text = key + (user == null ? "\nanonymous\n" + String.join("\n", credentials) : "\nuser\n" + user);
        return new Keyed(shard, command, "http/" + hash(text) + "/" + counts.merge(shard, 1, Integer::sum));
    }

    private static String hash(String text) {
        byte[] digest = Hashes.sha256(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
    }

    /** After a reused key, a controller that tries again would reach a free number, so nothing more is sent. */
    private <R> Mono<R> tracked(Keyed keyed, Mono<R> sent) {
        AtomicBoolean hasOutcome = new AtomicBoolean();
        return Mono.defer(() -> {
                    mark(keyed, false);
                    Refusal earlier = reused;
                    return earlier == null ? sent : Mono.<R>error(earlier);
                })
                .doOnSuccess(result -> hasOutcome.set(true))
                .doOnError(HandlerException.class, failed -> hasOutcome.set(true))
                .doOnError(Refusal.class, refusal -> {
                    hasOutcome.set(refusal.reason(Refusal.QuotaExceeded.class).isEmpty());
                    if (refusal.reason(Refusal.KeyReused.class).isPresent()) {
                        reused = refusal;
                    }
                })
                .doOnError(failure -> mark(keyed, !hasOutcome.get()))
                .doOnCancel(() -> mark(keyed, !hasOutcome.get()));
    }

    private synchronized void mark(Keyed keyed, boolean isUnfinished) {
        unfinished.remove(keyed);
        if (isUnfinished) {
            unfinished.add(keyed);
        }
    }
}
