package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Converts between the checkpoint of a {@link FileStateMachine} and a stream, as {@link StateMachine#snapshot} writes
 * it. Backups are such streams, and so are the snapshots of members that keep their state on the heap.
 *
 * <p>Conversions run concurrently with the state machine and with each other, so each must use only the directory that
 * it is given. The requests, signals and cancellation of one conversion come one at a time, on threads that may block.
 * Release all files before the result completes, as {@code Flux.using} does.
 */
public interface CheckpointCodec {

    /** Returns a codec that packs the checkpoint's files into the stream as they are, with their names. */
    static CheckpointCodec archive() {
        return new CheckpointArchive();
    }

    /**
     * Converts a checkpoint to a stream, reading one chunk for each that the subscriber requests. Emitted buffers
     * belong to the subscriber.
     *
     * @param directory contains the checkpoint, and must not be changed; it is deleted after the stream has ended
     */
    Publisher<ByteBuffer> toStream(Path directory);

    /**
     * Converts a stream to checkpoint files that {@link FileStateMachine#open} can open.
     *
     * @param chunks as for {@link StateMachine#restore}
     * @param directory the empty directory to write the files to
     * @return completes when the files are closed; an error stops the node
     */
    Mono<Void> toFiles(Flux<ByteBuffer> chunks, Path directory);
}
