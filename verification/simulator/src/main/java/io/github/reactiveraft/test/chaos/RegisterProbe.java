package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.chaos.serving.ServingCheck;
import io.github.reactiveraft.test.sim.Simulation;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.core.scheduler.Scheduler;

/** Writes and reads a register for a {@link ServingCheck}, as a part of the checked history. */
final class RegisterProbe {

    /** Each probe is a client of its own, because probes overlap. */
    private static final int FIRST_CLIENT = 1_000;

    private final ClientChecks checks;
    private final Scheduler world;
    private int nextClient = FIRST_CLIENT;

    RegisterProbe(ClientChecks checks, Simulation simulation) {
        this.checks = checks;
        this.world = simulation.scheduler();
    }

    /** Waits for both calls even if one fails, because both have to end. */
    Mono<Void> through(RaftClient<RegisterWrite, Integer, RegisterAnswer> client) {
        int number = nextClient++;
        RegisterWrite write = RegisterWrite.of(number, 1, 0, RegisterWrite.ANY);
        checks.writeBegins(write);
        Mono<RegisterAnswer> written = client.submit(write)
                .publishOn(world)
                .doOnNext(answer -> checks.writeEnds(write, answer))
                .doOnError(
                        failure -> failure instanceof RaftException known && known.isDefinitelyNotDone(),
                        refusal -> checks.writeRefused(write));
        int reader = nextClient++;
        int handle = checks.readBegins(reader, 0);
        Mono<RegisterAnswer> read = client.read(0)
                .publishOn(world)
                .doOnNext(answer -> checks.readEnds(handle, reader, 0, answer))
                .doOnError(RaftException.class, failure -> checks.readFailed(handle));
        return Flux.merge(written.materialize(), read.materialize())
                .filter(Signal::isOnError)
                .takeLast(1)
                .dematerialize()
                .then();
    }
}
