package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Resolves one host through the JDK, so with the hosts file and the name servers of the machine as they are now. That
 * may take seconds, and fail while a network is down: then the addresses that were found last are tried.
 */
public final class HostResolver extends AddressResolverGroup<InetSocketAddress> {

    /** If there are earlier addresses, new ones are awaited only this long. */
    private static final int FALLBACK_MILLIS = 200;

    private static final int THREADS = 8;

    private final Lookup lookup;
    private final Executor threads;
    private final AtomicReference<@Nullable CompletableFuture<List<InetAddress>>> inFlight = new AtomicReference<>();
    private final AtomicInteger offset = new AtomicInteger();
    private volatile List<InetAddress> latest = List.of();

    /** Finds the addresses of a host; may block. */
    @FunctionalInterface
    interface Lookup {

        InetAddress[] find(String host) throws UnknownHostException;
    }

    private static final class Threads {

        /** For all clients and members in this process. The threads end when there is nothing to look up. */
        private static final ThreadPoolExecutor SHARED = shared();

        private static ThreadPoolExecutor shared() {
            ThreadPoolExecutor threads =
                    new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.SECONDS, new LinkedTransferQueue<>(), work -> {
                        Thread thread = new Thread(work, "raft-names");
                        thread.setDaemon(true);
                        return thread;
                    });
            threads.allowCoreThreadTimeOut(true);
            return threads;
        }
    }

    HostResolver() {
        this(InetAddress::getAllByName, work -> Threads.SHARED.execute(work));
    }

    HostResolver(Lookup lookup, Executor threads) {
        this.lookup = lookup;
        this.threads = threads;
    }

    /** The addresses of a host as they are now. */
    public static Mono<List<InetAddress>> addressesOf(String host) {
        return Mono.fromFuture(() -> new HostResolver().lookUp(host), true);
    }

    /** Puts another address first from now on, because the current one did not answer. */
    void tryNextAddress() {
        offset.incrementAndGet();
    }

    /** Creates one per call: Netty would keep it until the executor ends, which a shared one never does. */
    @Override
    public AddressResolver<InetSocketAddress> getResolver(EventExecutor executor) {
        return newResolver(executor);
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
        return new InetNameResolver(executor) {

            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                find(host, executor, promise, found -> found.get(0));
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                find(host, executor, promise, found -> found);
            }
        }.asAddressResolver();
    }

    private <T> void find(
            String host, EventExecutor executor, Promise<T> promise, Function<List<InetAddress>, T> selection) {
        List<InetAddress> former = latest;
        if (!former.isEmpty()) {
            var unused = executor.schedule(
                    () -> promise.trySuccess(selection.apply(rotated(former))), FALLBACK_MILLIS, TimeUnit.MILLISECONDS);
        }
        var unused = lookUp(host).whenComplete((found, failure) -> {
            if (failure == null) {
                promise.trySuccess(selection.apply(rotated(found)));
            } else if (former.isEmpty()) {
                promise.tryFailure(failure);
            } else {
                promise.trySuccess(selection.apply(rotated(former)));
            }
        });
    }

    /** Runs one lookup at a time; concurrent callers share it. */
    private CompletableFuture<List<InetAddress>> lookUp(String host) {
        CompletableFuture<List<InetAddress>> next = new CompletableFuture<>();
        CompletableFuture<List<InetAddress>> current = inFlight.compareAndExchange(null, next);
        if (current != null) {
            return current;
        }
        threads.execute(() -> {
            try {
                latest = List.of(lookup.find(host));
                inFlight.set(null);
                next.complete(latest);
            } catch (Throwable failure) {
                // Catches everything, else no later caller would ever start another lookup.
                inFlight.set(null);
                next.completeExceptionally(failure);
            }
        });
        return next;
    }

    private List<InetAddress> rotated(List<InetAddress> found) {
        List<InetAddress> all = new ArrayList<>(found);
        Collections.rotate(all, -Math.floorMod(offset.get(), all.size()));
        return all;
    }
}
