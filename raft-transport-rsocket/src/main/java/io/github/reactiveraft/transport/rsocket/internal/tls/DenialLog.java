package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import io.github.reactiveraft.transport.rsocket.internal.connection.MonotonicClock;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts refusals, and logs them once a minute for each peer and reason. For any thread. */
public final class DenialLog {

    /** Lines in one interval, so that many peers fill neither the disk nor the memory. */
    static final int MAX_LOGGED = 256;

    static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(DenialLog.class);
    private static final int MAX_LENGTH = 500;

    private final String owner;
    private final LongSupplier nanos;
    private final Map<Reason, AtomicLong> counts = new ConcurrentHashMap<>();
    private final Map<String, Long> loggedAt = new ConcurrentHashMap<>();

    public DenialLog(String owner) {
        this(owner, MonotonicClock::nanos);
    }

    DenialLog(String owner, LongSupplier nanos) {
        this.owner = owner;
        this.nanos = nanos;
    }

    /** The other side's host. Its port changes with every connection. */
    static String host(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress address ? address.getHostString() : "unknown";
    }

    /** Text from strangers must neither look like more lines of the log, nor fill it. */
    static String printable(String text) {
        return PrintableText.of(text.substring(0, Math.min(text.length(), MAX_LENGTH)));
    }

    /** Returns whether it was logged. */
    boolean add(String peer, Denied denied) {
        counts.computeIfAbsent(denied.reason(), first -> new AtomicLong()).incrementAndGet();
        long now = nanos.getAsLong();
        loggedAt.values().removeIf(then -> now - then >= INTERVAL.toNanos());
        boolean isNew = loggedAt.size() < MAX_LOGGED && loggedAt.putIfAbsent(denied.reason() + " " + peer, now) == null;
        if (isNew) {
            LOG.warn(
                    "Denied, logged once a minute: by={} reason={} peer={}: {}",
                    owner,
                    denied.reason(),
                    printable(peer),
                    printable(String.valueOf(denied.getMessage())),
                    denied.getSuppressed().length == 0 ? null : denied.getSuppressed()[0]);
        }
        return isNew;
    }

    public long count(Reason reason) {
        AtomicLong count = counts.get(reason);
        return count == null ? 0 : count.get();
    }
}
