package io.github.reactiveraft.core.internal.files;

import io.github.reactiveraft.api.spi.LogWrite;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import reactor.core.publisher.Mono;

/** A storage that can make entries durable with a sync that it shares with the other groups of its host. */
public interface JournaledLog {

    /**
     * Begins these writes without blocking, on any thread. No other write may begin until the result has ended.
     *
     * @param onSync gets the nanoseconds that the disk took, without any wait for a thread
     * @return completes when they are durable; empty if nothing was done, and the caller has to write them as usual
     */
    Optional<Mono<Void>> tryWrite(List<LogWrite> writes, LongConsumer onSync);
}
