package io.github.reactiveraft.test;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.machine.HandlerInspector;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One release of a service without a node. It executes each command as a leader does, and installs its writes. */
final class ServiceReplica {

    final Service release;
    final ServiceMachine machine;

    private final LeaderExecution execution;

    /** @param outputs the changes, and then the outcome */
    private record Entry(long index, Instant timestamp, List<ServiceMessage> outputs)
            implements ApplyContext<ServiceMessage>, LeaderExecution.Context {

        @Override
        public long term() {
            return 1;
        }

        @Override
        public long applyIndex(int byteCount) {
            return index;
        }

        @Override
        public void endBatch() {}

        @Override
        public boolean isTimeUp() {
            return false;
        }

        @Override
        public RandomGenerator random() {
            return new Random(index);
        }

        @Override
        public void emit(ServiceMessage change) {
            outputs.add(change);
        }
    }

    /** @param base a snapshot, or null for an empty state */
    ServiceReplica(Service release, byte @Nullable [] base, HandlerInspector inspector) {
        this.release = release;
        this.machine = (ServiceMachine) release.machine();
        this.execution = machine.leaderExecution().orElseThrow();
        execution.switchedOn(machine.commandVersion());
        machine.inspectWith(inspector);
        if (base != null) {
            await(machine.restore(Flux.just(ByteBuffer.wrap(base))));
        }
    }

    /** Returns the changes, and then the outcome. */
    List<ServiceMessage> apply(ServiceMessage command, Instant time) {
        Entry entry = new Entry(machine.scratch().index() + 1, time, new ArrayList<>());
        Codec<ServiceMessage> codec = machine.commandCodec();
        LeaderExecution.Batch batch = execution.begin();
        ByteBuffer writes;
        try {
            writes = batch.execute(ByteBuffer.wrap(codec.encode(command)), entry);
        } finally {
            batch.close();
        }
        ServiceMessage outcome = machine.apply(codec.decode(writes), entry);
        entry.outputs().add(outcome);
        return entry.outputs();
    }

    byte[] snapshot() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        await(Flux.from(machine.snapshot())
                .doOnNext(chunk -> {
                    byte[] copy = new byte[chunk.remaining()];
                    chunk.get(copy);
                    bytes.writeBytes(copy);
                })
                .then());
        return bytes.toByteArray();
    }

    /** A service takes and restores snapshots on the calling thread. */
    private static void await(Mono<Void> work) {
        List<Throwable> failures = new ArrayList<>();
        work.subscribe(none -> {}, failures::add);
        if (!failures.isEmpty()) {
            throw Exceptions.propagate(failures.get(0));
        }
    }
}
