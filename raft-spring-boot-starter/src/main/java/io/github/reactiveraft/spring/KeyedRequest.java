package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.RequestKey.HEADER;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.client.Calls;
import io.github.reactiveraft.tables.internal.client.CommandNumbers;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.method.HandlerMethod;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** An HTTP request: gives keys to its commands, and knows which of them ran or may have run. For any thread. */
final class KeyedRequest {

    /** Its key in a Reactor context, and among the attributes of a request. */
    static final String NAME = "io.github.reactiveraft.spring.KeyedRequest";

    private final IdempotencyKeys keys;
    private final @Nullable RequestKey key;
    private final boolean onlyReads;
    private final Supplier<@Nullable Object> handler;
    private final CommandNumbers numbers = new CommandNumbers();
    private final BooleanSupplier mayUnmatchedHaveRun;
    private final AtomicInteger runCount = new AtomicInteger();

    /** The weakest among its commands; null before the first. */
    private @Nullable Protection weakest;

    private @Nullable String identity;

    private volatile boolean hasBoundClient;
    private final Disposable.Composite atEnd = Disposables.composite();

    /** Whether a repetition runs nothing twice; the values of the header {@code Idempotency-Protected}. */
    enum Protection {
        TRUE,
        UNKNOWN,
        FALSE
    }

    /** @param key null without the header */
    KeyedRequest(IdempotencyKeys keys, @Nullable RequestKey key, String method, Supplier<@Nullable Object> handler) {
        this.keys = keys;
        this.key = key;
        this.onlyReads = Set.of("GET", "HEAD", "OPTIONS").contains(method);
        this.handler = handler;
        this.mayUnmatchedHaveRun = keys.watchUnmatchedCommands();
    }

    /** For a parameter that is {@link Idempotent}. */
    ServiceClient.KeySource bound() {
        hasBoundClient = true;
        return keys.new Source(this, "");
    }

    /** @param plain the command without a key */
    <R> Mono<R> submit(Command<R> command, Calls shard, String name, boolean isBound, Mono<R> plain) {
        RequestKey given = key;
        boolean needsKey = isBound || isStrict();
        if (given == null || (!needsKey && isLeftToController())) {
            return counted(plain, Protection.FALSE);
        } else if (given.value().isEmpty()) {
            return invalid("Send one " + HEADER + " of 1 to " + RequestKey.MAX_LENGTH + " characters");
        } else if (!given.isUsable()) {
            return needsKey
                    ? invalid("The " + HEADER + " of an anonymous caller must be a random UUID or a ULID")
                    : counted(
                            withoutKey("the request has no Principal, and its key is not a UUID or a ULID", plain),
                            Protection.FALSE);
        } else if (given.dependsOnCredentials()) {
            warn("gets credentials or cookies, but no Principal. If they change before a request is repeated, its "
                    + HEADER + " does not protect it: set the Principal in a filter");
            if (isStrict()) {
                return invalid("The " + HEADER + " cannot be used, because the credentials or cookies name no user");
            }
        }
        if (!shard.keysHoldEverywhere()) {
            warn(
                    "sends a command to a sharded service, so its " + HEADER
                            + " protects only a repetition that goes to the same shard: declare idempotencyKeysAcrossShards(true)");
        }
        LegacyGuestKeys withFormerKeys = new LegacyGuestKeys(given, keys, shard, () -> weaken(Protection.UNKNOWN));
        Mono<R> sent = numbers.numbered(
                        command, shard, given.identity(), name, suffix -> withFormerKeys.submit(command, suffix))
                .onErrorResume(
                        failure -> !needsKey && LegacyLeader.hasRejectedKey(failure),
                        failure -> withoutKey("the cluster is not at feature level 2 yet", plain));
        boolean isSure = !given.dependsOnCredentials() && shard.keysHoldEverywhere();
        Mono<R> counted = counted(sent, isSure ? Protection.TRUE : Protection.UNKNOWN);
        return hasBoundClient ? numbers.inTurn(shard, name, counted) : counted;
    }

    /** A text that identifies the request, and is equal for its repetitions. It is random if the request has no key. */
    synchronized String identity() {
        if (identity == null) {
            identity = key == null ? new BigInteger(128, new SecureRandom()).toString() : key.identity();
        }
        return identity;
    }

    /** The command counts as run from its subscription on, unless its failure shows otherwise. */
    <R> Mono<R> counted(Mono<R> command, Protection protection) {
        return command.doFirst(() -> {
                    weaken(protection);
                    runCount.incrementAndGet();
                })
                .doOnError(KeyedRequest::hasChangedNothing, failure -> uncount());
    }

    void uncount() {
        runCount.decrementAndGet();
    }

    static boolean hasChangedNothing(Throwable failure) {
        return failure instanceof Refusal
                || failure instanceof HandlerException
                || (failure instanceof RaftException raft && raft.isDefinitelyNotDone());
    }

    private synchronized void weaken(Protection protection) {
        weakest = weakest == null || protection.compareTo(weakest) > 0 ? protection : weakest;
    }

    /** Whether one of its commands ran or may have run. */
    boolean hasRunCommands() {
        return runCount.get() > 0;
    }

    /** Whether a command ran meanwhile that belongs to no known request, and so perhaps to this one. */
    boolean mayHaveUnseenCommands() {
        return !onlyReads && mayUnmatchedHaveRun.getAsBoolean();
    }

    boolean hasKey() {
        return key != null;
    }

    synchronized Protection protection() {
        if (weakest == null) {
            return mayHaveUnseenCommands() ? Protection.FALSE : Protection.UNKNOWN;
        }
        return weakest == Protection.TRUE && mayHaveUnseenCommands() ? Protection.UNKNOWN : weakest;
    }

    /** Tells the caller what its key is worth so far. */
    void writeHeader(BiConsumer<String, String> response) {
        if (hasKey() && (hasBoundClient || keys.mode() != RaftProperties.KeyMode.OFF)) {
            response.accept("Idempotency-Protected", protection().name().toLowerCase(Locale.ROOT));
        }
    }

    /** A command on a thread that knows nothing of the request cannot be refused, but it can be reported. */
    void end() {
        atEnd.dispose();
        if (hasKey() && mayHaveUnseenCommands() && !isLeftToController()) {
            warn(
                    "has got an " + HEADER
                            + ", and meanwhile a command without a key has run on another thread. If that was its own, submit it through an @Idempotent ServiceClient parameter; if not, through client.detached()");
        }
    }

    void atEnd(Disposable cleanup) {
        if (!atEnd.add(cleanup)) {
            cleanup.dispose();
        }
    }

    /** The {@code @JsonView} of its controller's method. */
    Optional<Class<?>> view() {
        return handler.get() instanceof HandlerMethod method
                ? MergedAnnotations.from(method.getMethod(), MergedAnnotations.SearchStrategy.TYPE_HIERARCHY)
                        .get(JsonViewCheck.VIEW)
                        .getValue("value", Class[].class)
                        .flatMap(views -> Stream.<Class<?>>of(views).findFirst())
                : Optional.empty();
    }

    private boolean isStrict() {
        return keys.mode() == RaftProperties.KeyMode.STRICT;
    }

    private boolean isLeftToController() {
        return keys.mode() == RaftProperties.KeyMode.OFF
                || (!isStrict()
                        && handler.get() instanceof HandlerMethod method
                        && Stream.of(method.getMethodParameters()).anyMatch(KeyedRequest::isHeader));
    }

    private static boolean isHeader(MethodParameter parameter) {
        RequestHeader header = parameter.getParameterAnnotation(RequestHeader.class);
        return header != null && (HEADER.equalsIgnoreCase(header.name()) || HEADER.equalsIgnoreCase(header.value()));
    }

    private static <R> Mono<R> invalid(String reason) {
        return Mono.error(new RequestBodies.UnreadableException(400, reason, null));
    }

    private <R> Mono<R> withoutKey(String reason, Mono<R> plain) {
        weaken(Protection.FALSE);
        warn("ignores the " + HEADER + ", so a repeated request runs again: " + reason
                + ". To refuse such requests, set raft.web.idempotency-keys=strict");
        return plain;
    }

    private void warn(String what) {
        keys.warnOnce((handler.get() instanceof HandlerMethod method ? method.toString() : "A route") + " " + what);
    }
}
