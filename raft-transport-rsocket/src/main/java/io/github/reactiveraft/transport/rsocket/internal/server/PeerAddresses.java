package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The addresses under which one peer may be reached, each with its own link. The settings, the log and the peer itself
 * can name different ones, and any of them can be out of date. The one that works is used for as long as it does. For
 * any thread.
 */
final class PeerAddresses {

    /** A peer that moves again and again leaves old addresses behind. */
    private static final int MAX_COUNT = 4;

    private static final Comparator<Located> BEST_FIRST = Comparator.<Located>comparingInt(
                    located -> located.link.failures())
            .thenComparing(located -> !located.link.hasWorked());

    /** A place and the link to it. */
    record Located(Endpoint endpoint, PeerLink link) {}

    private final Function<Endpoint, PeerLink> links;
    /** In the order in which they are tried: that of the settings is the first, unless another was preferred. */
    private final AtomicReference<List<Located>> all;

    /** @param links creates the link to an address */
    PeerAddresses(Endpoint first, Function<Endpoint, PeerLink> links) {
        this.links = links;
        this.all = new AtomicReference<>(List.of(new Located(first, links.apply(first))));
    }

    /** Adds an address, if it is new. Somebody has just heard of the peer, so all get a new chance. */
    void add(Endpoint endpoint) {
        List<Located> before = all();
        before.forEach(located -> located.link.forgetFailures());
        if (before.stream().anyMatch(located -> located.endpoint.equals(endpoint))) {
            return;
        }
        List<Located> after = new ArrayList<>(before);
        Located oldest = before.size() < MAX_COUNT ? null : Collections.max(before.subList(1, MAX_COUNT), BEST_FIRST);
        after.remove(oldest);
        after.add(new Located(endpoint, links.apply(endpoint)));
        if (!all.compareAndSet(before, List.copyOf(after))) {
            add(endpoint);
        } else if (oldest != null) {
            oldest.link.disconnect();
        }
    }

    /** Replaces all links by new ones, with this address as the first. */
    void prefer(Endpoint endpoint) {
        List<Located> before = all();
        List<Located> after = Stream.concat(Stream.of(endpoint), before.stream().map(Located::endpoint))
                .distinct()
                .limit(MAX_COUNT)
                .map(each -> new Located(each, links.apply(each)))
                .toList();
        if (all.compareAndSet(before, after)) {
            before.forEach(located -> located.link.disconnect());
        } else {
            prefer(endpoint);
        }
    }

    /** Gives up all addresses, while the transport goes on. */
    void disconnect() {
        all().forEach(located -> located.link.disconnect());
    }

    /** The one with the fewest failures since it last worked. */
    Located best() {
        List<Located> now = all();
        return now.size() == 1 ? now.get(0) : Collections.min(now, BEST_FIRST);
    }

    boolean hasSeveral() {
        return all().size() > 1;
    }

    void close() {
        all().forEach(located -> located.link.close());
    }

    private List<Located> all() {
        return Objects.requireNonNull(all.get());
    }
}
