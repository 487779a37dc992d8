package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import io.netty.channel.Channel;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Keeps the key material as the files have it, and closes connections that would not be accepted any more. It has a
 * thread of its own, because reading blocks. It compares contents: times and events of files miss replaced links.
 */
public final class TlsReloader {

    private static final Logger LOG = LoggerFactory.getLogger(TlsReloader.class);

    private final KeySource tls;
    private final Consumer<KeyMaterial> requirement;
    private final ScheduledExecutorService thread;
    private final Map<Channel, Runnable> connections = new ConcurrentHashMap<>();
    private volatile @Nullable KeyMaterial current;
    private volatile @Nullable String failure;
    private List<byte[]> inUse = List.of();
    private List<byte[]> lastRead = List.of();

    /** @param requirement throws {@link Denied} for material that must not be used */
    public TlsReloader(KeySource tls, String owner, Consumer<KeyMaterial> requirement) {
        this.tls = tls;
        this.requirement = requirement;
        this.thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread made = new Thread(task, "raft-tls-" + owner);
            made.setDaemon(true);
            return made;
        });
    }

    /** Reads the files for the first time, and ends on its thread; fails with {@link RaftException.Fatal}. */
    public Mono<Void> start() {
        return Mono.create(sink -> thread.execute(() -> {
            try {
                use(tls.read());
                long millis = tls.interval().toMillis();
                var unused = thread.scheduleWithFixedDelay(this::check, millis, millis, TimeUnit.MILLISECONDS);
            } catch (IOException | GeneralSecurityException | RuntimeException unusable) {
                sink.error(new RaftException.Fatal(describe(unusable), unusable));
                return;
            }
            sink.success();
        }));
    }

    KeyMaterial current() {
        return loaded().orElseThrow(() -> new IllegalStateException("The " + tls + " are not read yet"));
    }

    public Optional<KeyMaterial> loaded() {
        return Optional.ofNullable(current);
    }

    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Repeats a check for as long as the connection is open, and closes it when that throws. */
    void keepChecking(Channel channel, Runnable check) {
        connections.put(channel, check);
        channel.closeFuture().addListener(closed -> connections.remove(channel));
    }

    private void check() {
        reload();
        connections.forEach((channel, check) -> {
            try {
                check.run();
            } catch (RuntimeException | LinkageError | AssertionError outdated) {
                // No refusal yet: the other side may have new credentials for its next connection.
                LOG.info(
                        "Closing a connection that began with outdated credentials: remote={}: {}",
                        channel.remoteAddress(),
                        PrintableText.of(outdated.getMessage()));
                connections.remove(channel);
                var unused = channel.close();
            }
        });
    }

    private void reload() {
        try {
            List<byte[]> before = lastRead;
            lastRead = tls.read();
            if (isSame(lastRead, inUse)) {
                failure = null;
            } else if (isSame(lastRead, before)) {
                // Not at the first sight: half of a list of CAs is a valid list, too.
                use(lastRead);
            }
        } catch (IOException | GeneralSecurityException | RuntimeException unusable) {
            String text = describe(unusable);
            if (!text.equals(failure)) {
                LOG.warn("Keeping the former certificate and CAs. {}", text);
            }
            failure = text;
        }
    }

    private static boolean isSame(List<byte[]> one, List<byte[]> other) {
        return Arrays.deepEquals(one.toArray(), other.toArray());
    }

    private void use(List<byte[]> contents) throws GeneralSecurityException, IOException {
        KeyMaterial next = tls.parse(contents);
        requirement.accept(next);
        inUse = contents;
        failure = null;
        current = next;
        LOG.info(
                "Using the {}: CAs={} expiry={}",
                tls,
                next.authorities().size(),
                next.own().expiry().map(Instant::toString).orElse("none"));
    }

    private String describe(Exception unusable) {
        // The messages of these types stand alone; that of another may be a mere path or null.
        boolean isSentence = unusable instanceof Denied
                || unusable.getClass() == GeneralSecurityException.class
                || unusable.getClass() == IOException.class;
        return PrintableText.of("Cannot use the " + tls + ": " + (isSentence ? unusable.getMessage() : unusable));
    }

    public void close() {
        thread.shutdown();
    }
}
