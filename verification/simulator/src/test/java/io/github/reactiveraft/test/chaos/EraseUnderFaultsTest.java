package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Members erase all the time while the faults of the sweep strike. That must lose nothing, and stop no node. */
@Tag("slow")
class EraseUnderFaultsTest {

    private static final Duration PAUSE = Duration.ofMillis(300);

    private final List<Erasure> erasures = new ArrayList<>();

    @Test
    void erasuresSurviveTheFaultsOfTheSweep() {
        assertThat(LongStream.rangeClosed(1, 6).mapToObj(this::run))
                .allSatisfy(report -> assertThat(report.violation()).isEmpty());
        assertThat(erasures).anyMatch(Erasure::isComplete);
    }

    private ChaosReport run(long seed) {
        return ChaosRun.of(
                ChaosPlan.of(seed, Duration.ofSeconds(30)),
                "EraseUnderFaultsTest with seed " + seed,
                (plan, cluster, machines) -> new Eraser(cluster, new Nemesis(plan, cluster, machines)));
    }

    private final class Eraser implements Adversary {

        private final SimCluster<?, ?, ?> cluster;
        private final Adversary faults;
        private final Disposable.Swap calls = Disposables.swap();

        Eraser(SimCluster<?, ?, ?> cluster, Adversary faults) {
            this.cluster = cluster;
            this.faults = faults;
        }

        @Override
        public void start() {
            faults.start();
            RandomGenerator random = cluster.simulation().random("erasures");
            calls.update(Flux.interval(PAUSE, cluster.simulation().scheduler())
                    .flatMap(tick -> erase(random.nextInt(cluster.size())))
                    .subscribe(erasures::add, cluster.simulation()::fail));
        }

        private Mono<Erasure> erase(int member) {
            return Mono.justOrEmpty(cluster.node(member))
                    .flatMap(node -> node.admin().erase(cluster.id(member)))
                    .onErrorComplete(RaftException.class);
        }

        @Override
        public void end() {
            calls.dispose();
            faults.end();
        }
    }
}
