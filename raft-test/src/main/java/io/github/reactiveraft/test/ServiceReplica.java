package io.github.reactiveraft.test;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.machine.HandlerInspector;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.test.replicas.Mistake;
import io.github.reactiveraft.test.replicas.Shown;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One release of a service without a node: a snapshot, and the commands since. */
final class ServiceReplica {

    final Service release;
    final ServiceMachine machine;
    private final byte @Nullable [] base;
    private final List<Entry> log = new ArrayList<>();

    /** @param outputs the changes, and then the outcome */
    record Entry(ServiceMessage command, long index, Instant timestamp, List<ServiceMessage> outputs)
            implements ApplyContext<ServiceMessage> {

        @Override
        public long term() {
            return 1;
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
        this.base = base;
        machine.inspectWith(inspector);
        if (base != null) {
            await(machine.restore(Flux.just(ByteBuffer.wrap(base))));
        }
    }

    /** Returns the changes, and then the outcome. */
    List<ServiceMessage> apply(ServiceMessage command, Instant time) {
        Entry entry = new Entry(command, machine.scratch().index() + 1, time, new ArrayList<>());
        ServiceMessage outcome = machine.apply(command, entry);
        entry.outputs().add(outcome);
        log.add(entry);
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

    /** Executes the log with another release, as a member does that restarts with it. Throws if it differs. */
    void requireSameWith(Service next, HandlerInspector inspector) {
        ServiceReplica other = new ServiceReplica(next, base, inspector);
        for (Entry entry : log) {
            List<ServiceMessage> outputs = other.apply(entry.command(), entry.timestamp());
            if (!outputs.equals(entry.outputs())) {
                throw new AssertionError("Releases differ: the command " + Shown.text(entry.command()) + " gives "
                        + Shown.text(entry.outputs()) + " in the former release, and " + Shown.text(outputs)
                        + " in the new one. " + Mistake.changedByRelease());
            }
        }
        if (!Arrays.equals(snapshot(), other.snapshot())) {
            throw new AssertionError("Releases differ: the same commands leave different timers or times of expiry. "
                    + Mistake.changedByRelease());
        }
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
