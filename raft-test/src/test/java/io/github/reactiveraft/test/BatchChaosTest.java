package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Clients that send bursts of commands and reads, which travel as batches, under random faults. Each command adds
 * another number, so a result shows whose it is, and when it was executed.
 */
@Tag("slow")
class BatchChaosTest {

    private final Map<Long, Set<Long>> sumsByCommand = new TreeMap<>();
    private final Map<Long, Long> results = new TreeMap<>();
    private final List<Long> refused = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();
    private long lastCommand;
    private long highestAnswer;

    @Seeds(4)
    void eachItemHasItsOwnOutcome(RaftClusters clusters) {
        run(clusters);
    }

    @Tag("sweep")
    @Seeds(300)
    void withManySeeds(RaftClusters clusters) {
        run(clusters);
    }

    private void run(RaftClusters clusters) {
        RandomGenerator random = new SplittableRandom(clusters.seed());
        // With small limits, a batch is replicated in parts, or has no room.
        RaftLimits limits = clusters.seed() % 2 == 0
                ? RaftLimits.defaults()
                : RaftLimits.defaults()
                        .withBatch(7, 1_024)
                        .withWindow(1, 1_024)
                        .withEntryBytes(500)
                        .withPending(24, 10_000);
        RaftCluster<Long, String, Long> cluster = clusters.simulated(
                Recording::new,
                spec -> spec.wrongClocks()
                        .snapshots(new SnapshotPolicy(200, Long.MAX_VALUE, 5))
                        .settings(settings -> settings.limits(limits)));
        cluster.network(NetworkModel.unreliable());
        Flux<Long> bursts = Flux.range(1, 3)
                .map(number -> cluster.backgroundClient("c" + number))
                .flatMap(client -> Mono.defer(
                                () -> Mono.delay(Duration.ofMillis(random.nextInt(100)), cluster.scheduler()))
                        .flatMapMany(paused -> Flux.range(0, random.nextInt(1, 24)))
                        .flatMap(item -> random.nextInt(3) == 0 ? read(client) : submit(client, random))
                        .repeat());

        cluster.drive(bursts.takeUntilOther(cluster.chaos(Duration.ofSeconds(30))))
                .blockLast();

        assertThat(wrong).isEmpty();
        assertThat(results)
                .isNotEmpty()
                .allSatisfy((command, sum) -> assertThat(sumsByCommand.get(command))
                        .as("the result of command %d", command)
                        .containsExactly(sum));
        assertThat(sumsByCommand).allSatisfy((command, sums) -> assertThat(sums).hasSize(1));
        assertThat(refused).noneMatch(sumsByCommand::containsKey);
    }

    /** One command in ten is invalid. */
    private Mono<Long> submit(RaftClient<Long, String, Long> client, RandomGenerator random) {
        lastCommand++;
        long command = random.nextInt(10) == 0 ? -lastCommand : lastCommand;
        return notBefore(highestAnswer + 1, client.submit(command))
                .doOnNext(sum -> results.put(command, sum))
                .doOnError(RaftException.class, failure -> {
                    if (failure.isDefinitelyNotDone()) {
                        refused.add(command);
                    }
                    if (command > 0 && failure instanceof RaftException.Rejected) {
                        wrong.add("The valid command " + command + " got " + failure);
                    }
                })
                .onErrorComplete(RaftException.class);
    }

    private Mono<Long> read(RaftClient<Long, String, Long> client) {
        return notBefore(highestAnswer, client.read("sum")).onErrorComplete(RaftException.class);
    }

    private Mono<Long> notBefore(long least, Mono<Long> call) {
        return call.doOnNext(sum -> {
            if (sum < least) {
                wrong.add("An answer was " + sum + ", but had to be at least " + least);
            }
            highestAnswer = Math.max(highestAnswer, sum);
        });
    }

    private final class Recording extends Sum {

        @Override
        public void validate(Long delta) {
            if (delta < 0) {
                throw new IllegalArgumentException("The number is negative");
            }
        }

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            Long result = super.apply(delta, context);
            sumsByCommand.computeIfAbsent(delta, any -> new TreeSet<>()).add(result);
            return result;
        }
    }
}
