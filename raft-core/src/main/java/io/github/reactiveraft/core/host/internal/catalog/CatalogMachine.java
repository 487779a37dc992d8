package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.LibraryFeature;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The state machine of the group that all hosts are members of. */
public final class CatalogMachine extends CatalogCodecs implements StateMachine<String, String, String> {
    /** The query for {@link Catalog#version}. */
    public static final String VERSION = "version";

    private final UnaryOperator<String> placements;
    private volatile Catalog catalog = Catalog.EMPTY;

    /**
     * @param placements answers for a name; it adds what this host has heard from the others, which is not replicated
     */
    public CatalogMachine(UnaryOperator<String> placements) {
        this.placements = placements;
    }

    /** From any thread. */
    public Catalog catalog() {
        return catalog;
    }

    /** Takes a committed state if it is later than the present one. Only for a forced recovery, before its snapshot. */
    public void advanceTo(Catalog committed) {
        if (committed.version() > catalog.version()) {
            catalog = committed;
        }
    }

    /** Every level raises it, because the hosts learn from it which level all of them have allowed. */
    @Override
    public int commandVersion() {
        return LibraryFeature.LATEST_LEVEL;
    }

    /** A host that knows only command version 1 could not follow a catalog that has adopted a group. */
    @Override
    public int commandVersionAt(int featureLevel) {
        int least = catalog.adopted().isPresent() ? LibraryFeature.FULL_GROUP_SPECS.version() : 1;
        return Math.max(least, Math.min(featureLevel, commandVersion()));
    }

    /** Operators need the catalog most when the hosts are overloaded. */
    @Override
    public boolean bypassesCommandQueues(String command) {
        return true;
    }

    @Override
    public void validate(String command) {
        LegacyMove.requireNoHiddenHostDropped(catalog(), command);
    }

    @Override
    public String apply(String command, ApplyContext<String> context) {
        try {
            catalog = CatalogChange.apply(
                    catalog(), command, context.index(), context.clusterId().orElseThrow());
            return DONE;
        } catch (IllegalArgumentException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    @Override
    public String query(String query) {
        if (query.equals(VERSION)) {
            return Long.toString(catalog.version());
        }
        if (!query.startsWith(PLACEMENT)) {
            throw new IllegalArgumentException("The catalog does not know this query: upgrade the hosts");
        }
        return placements.apply(query.substring(PLACEMENT.length()));
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Mono.just(catalog).map(frozen -> ByteBuffer.wrap(Codec.utf8().encode(frozen.encode())));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(bytes -> catalog = Catalog.decode(Codec.utf8().decode(bytes)))
                .then();
    }

    @Override
    public long digest() {
        return catalog.encode().hashCode();
    }
}
