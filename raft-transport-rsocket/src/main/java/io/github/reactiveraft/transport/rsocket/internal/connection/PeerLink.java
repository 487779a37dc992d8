package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.rsocket.RSocket;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The only connection to a peer: opened by the first call, and shared by all. If it cannot be opened, or breaks before
 * it was of any use, calls fail at once for a while. Everything that happens is an atomic step from one {@link State}
 * to the next, and only the thread that makes the step acts on it.
 */
public final class PeerLink {

    /** The native transports put this before the reason. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** A connection that is unanswered for this long is blamed on a paused process. A wrong program closes at once. */
    private static final Duration LONG_SILENCE = Duration.ofSeconds(20);

    private final String name;
    private final Mono<RSocket> connect;
    private final EventExecutor timer;
    private final Duration connectTimeout;
    private final ReconnectBackoff backoff;
    private final long seed;
    private final AtomicReference<State> state = new AtomicReference<>(new Idle(0));
    private volatile boolean hasWorked;

    /**
     * @param name the peer and its address, for messages
     * @param connect opens a new connection for each subscriber
     * @param seed spreads the pauses between attempts; another one for each pair of nodes
     */
    public PeerLink(
            String name,
            Mono<RSocket> connect,
            EventExecutor timer,
            Duration connectTimeout,
            ReconnectBackoff backoff,
            long seed) {
        this.name = name;
        this.connect = connect;
        this.timer = timer;
        this.connectTimeout = connectTimeout;
        this.backoff = backoff;
        this.seed = seed;
    }

    /** Idle → connecting → open → idle, or backing off after a failure, and in the end closed. */
    sealed interface State {}

    private record Idle(int failures) implements State {}

    /** @param pause to keep before the next attempt; it runs already, so a slow attempt needs no further one */
    private record Connecting(int failures, Sinks.One<Open> result, Disposable.Composite work, Future<?> pause)
            implements State {}

    private record BackingOff(int failures, Throwable cause) implements State {}

    private record Closed() implements State {}

    /** A connection; the first answer over it proves that it works. */
    public final class Open implements State {
        private final RSocket socket;
        private final int failures;
        private final Disposable aging;
        private volatile boolean hasAnswered;
        private volatile boolean isOld;

        private Open(RSocket socket, int failures) {
            this.socket = socket;
            this.failures = failures;
            this.aging = schedule(LONG_SILENCE, () -> isOld = true);
        }

        public RSocket socket() {
            return socket;
        }

        public boolean hasAnswered() {
            return hasAnswered;
        }

        public void answered() {
            hasAnswered = true;
            hasWorked = true;
        }

        /** Another node has answered: gives up the connection, as if it had failed. */
        public void misdirected() {
            int next = failures + 1;
            if (backOff(this, next, new ProtocolException("another node answers there"), pause(next))) {
                socket.dispose();
            }
        }
    }

    /** How often it has failed in a row; less than 0 while a connection is open that has proved to work. */
    public int failures() {
        State now = state.get();
        if (now instanceof Open open) {
            return open.hasAnswered && !open.socket.isDisposed() ? -1 : open.failures;
        }
        if (now instanceof Connecting connecting) {
            return connecting.failures;
        }
        if (now instanceof BackingOff backingOff) {
            return backingOff.failures;
        }
        return now instanceof Idle idle ? idle.failures : Integer.MAX_VALUE;
    }

    /** Ends the pause, if there is one. */
    public void forgetFailures() {
        State now = state.get();
        if (now instanceof BackingOff || now instanceof Idle) {
            state.compareAndSet(now, new Idle(0));
        }
    }

    /** Whether any connection has ever proved to work. */
    public boolean hasWorked() {
        return hasWorked;
    }

    /** Whether it is connecting or connected, and has never got an answer. */
    public boolean awaitsFirstAnswer() {
        State now = state.get();
        return !hasWorked && (now instanceof Connecting || now instanceof Open);
    }

    /** The connection, opened if necessary; fails with {@link PeerException} if there is none now. */
    public Mono<Open> connection() {
        return Mono.defer(() -> {
            State now = state.get();
            if (now instanceof Idle idle) {
                Connecting next =
                        new Connecting(idle.failures, Sinks.one(), Disposables.composite(), pause(idle.failures + 1));
                if (state.compareAndSet(idle, next)) {
                    open(next);
                    return next.result.asMono();
                }
                now = state.get();
            }
            if (now instanceof Open open) {
                if (!open.socket.isDisposed()) {
                    return Mono.just(open);
                }
                // RSocket may report the end later; the link must not depend on that.
                lost(open, null);
                return Mono.error(unreachable(null));
            }
            if (now instanceof Connecting connecting) {
                return connecting.result.asMono();
            }
            return Mono.error(unreachable(now instanceof BackingOff backingOff ? backingOff.cause : null));
        });
    }

    private void open(Connecting attempt) {
        attempt.work.add(schedule(connectTimeout, () -> fail(attempt, connectTimedOut(connectTimeout))));
        attempt.work.add(connect.subscribe(socket -> opened(attempt, socket), error -> fail(attempt, error)));
    }

    private void opened(Connecting attempt, RSocket socket) {
        Open open = new Open(socket, attempt.failures);
        if (!state.compareAndSet(attempt, open)) {
            socket.dispose();
            return;
        }
        attempt.work.dispose();
        attempt.pause.cancel(false);
        LOG.debug("Connected: peer={}", name);
        socket.onClose().subscribe(null, error -> lost(open, error), () -> lost(open, null));
        attempt.result.tryEmitValue(open).orThrow();
    }

    private void lost(Open open, @Nullable Throwable error) {
        open.aging.dispose();
        if (open.hasAnswered) {
            LOG.debug("Connection lost: peer={}", name);
            state.compareAndSet(open, new Idle(0));
        } else {
            int failures = open.failures + 1;
            Throwable denied = DeniedConnection.in(error);
            Throwable unanswered = open.isOld
                    ? new SocketTimeoutException("it accepts connections, but does not answer")
                    : new ProtocolException(
                            "closed before anything was answered: unless the node is overloaded, check that this is its Raft"
                                    + " port, and whether it needs TLS");
            backOff(open, failures, denied == null ? unanswered : denied, pause(failures));
        }
    }

    private void fail(Connecting attempt, Throwable cause) {
        // If the local network is down, attempts fail at once and cost nobody anything, so the pause is short.
        Future<?> pause = cause instanceof NoRouteToHostException ? pause(1) : attempt.pause;
        if (backOff(attempt, attempt.failures + 1, cause, pause)) {
            attempt.work.dispose();
            attempt.result.tryEmitError(unreachable(cause)).orThrow();
        }
    }

    private boolean backOff(State from, int failures, Throwable cause, Future<?> pause) {
        BackingOff backingOff = new BackingOff(failures, cause);
        if (!state.compareAndSet(from, backingOff)) {
            return false;
        }
        if (failures == 1) {
            LOG.warn("Cannot reach peer={}, will keep trying: {}", name, PrintableText.of(cause));
        } else {
            LOG.debug("Cannot reach peer={} failures={}: {}", name, failures, PrintableText.of(cause));
        }
        pause.addListener(over -> state.compareAndSet(backingOff, new Idle(failures)));
        return true;
    }

    private Future<?> pause(int failures) {
        try {
            return timer.schedule(() -> {}, backoff.delay(failures, seed).toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // The transport is stopped, as below.
            return ImmediateEventExecutor.INSTANCE.newSucceededFuture(null);
        }
    }

    private Disposable schedule(Duration delay, Runnable action) {
        try {
            var task = timer.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
            return () -> task.cancel(false);
        } catch (RejectedExecutionException e) {
            // The event loops have ended, and so has the transport.
            return Disposables.disposed();
        }
    }

    /**
     * Ends a connection attempt, and fails the calls that wait for it. The owner closes an open connection, because
     * RSocket's own close would race with that.
     */
    public void close() {
        end();
    }

    /** Likewise, and closes an open connection: the address is given up, while the owner goes on. */
    public void disconnect() {
        if (end() instanceof Open open) {
            open.socket.dispose();
        }
    }

    private State end() {
        State last = state.getAndSet(new Closed());
        if (last instanceof Connecting connecting) {
            connecting.work.dispose();
            connecting.pause.cancel(false);
            connecting.result.tryEmitError(unreachable(null));
        }
        return last;
    }

    public static TimeoutException connectTimedOut(Duration timeout) {
        return new TimeoutException("no connection within " + timeout.toMillis() + " ms");
    }

    private PeerException unreachable(@Nullable Throwable cause) {
        String why = state.get() instanceof Closed ? "the transport is stopped" : "not connected";
        return new PeerException(name + " cannot be reached: " + (cause == null ? why : describe(cause)), false, cause);
    }

    private static String describe(Throwable cause) {
        return cause instanceof ConnectException && cause.getMessage() != null
                ? SYSTEM_CALL.matcher(cause.getMessage()).replaceFirst("")
                : cause.toString();
    }
}
