package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;

/** Whatever happens to some members: nobody who is well is blamed, and nothing that counts is overlooked. */
@ExtendWith(Quiet.class)
class RandomFaultsTest {

    private static final List<String> NAMES = List.of("n1", "n2", "n3", "n4", "n5");

    private enum Fault {
        KILLED,
        PAUSED,
        CUT_OFF,
        STALLED_DISK
    }

    @Test
    void nobodyIsBlamedWithoutReason() {
        assertThat(wrong(1, 10)).isEmpty();
        assertThat(wrong(53, 53)).as("the slowest way to a cause").isEmpty();
        assertThat(wrong(320, 320))
                .as("paused members answer for their digests")
                .isEmpty();
    }

    @Test
    @Tag("sweep")
    void nobodyIsBlamedWithoutReasonInTwoThousandRuns() {
        long offset = Long.getLong("raft.seed-offset", 0);

        assertThat(wrong(offset + 1, offset + 2_000)).isEmpty();
    }

    private static List<String> wrong(long firstSeed, long lastSeed) {
        return LongStream.rangeClosed(firstSeed, lastSeed)
                .mapToObj(RandomFaultsTest::run)
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int count = random.nextBoolean() ? 3 : 5;
        List<String> names = NAMES.subList(0, count);
        DiagnosedCluster cluster = new DiagnosedCluster(seed);
        cluster.members = names.toArray(String[]::new);
        names.forEach(cluster::start);
        cluster.awaitLeader();
        Flux.interval(Duration.ofMillis(300), cluster.simulation.scheduler())
                .onBackpressureDrop()
                .subscribe(tick -> cluster.others()
                        .forEach(name -> cluster.node(name).submit(1L).subscribe(sum -> {}, failure -> {})));
        Map<String, Fault> faults = new TreeMap<>();
        for (int i = random.nextInt(1, count); i > 0; i--) {
            Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
            faults.putIfAbsent(names.get(random.nextInt(count)), fault);
        }
        faults.forEach((name, fault) -> {
            inflict(cluster, names, name, fault);
            cluster.advance(Duration.ofMillis(random.nextInt(3_000)));
        });
        // A leader gives up 3 s after its next write has stalled, and the others then allow 5 s for an election.
        cluster.advance(Duration.ofSeconds(9));
        List<String> wrong = new ArrayList<>();
        for (String name : cluster.others()) {
            Diagnosis diagnosis = cluster.diagnosis(name);
            if (!isRight(cluster, name, faults, diagnosis)) {
                wrong.add("seed " + seed + " " + faults + " " + name + " "
                        + cluster.node(name).status().role() + ": " + diagnosis.cause() + " " + diagnosis.sentence());
            }
        }
        return wrong;
    }

    private static void inflict(DiagnosedCluster cluster, List<String> names, String name, Fault fault) {
        switch (fault) {
            case KILLED -> cluster.kill(name);
            case PAUSED -> cluster.process(name).pause();
            case CUT_OFF ->
                names.stream().filter(other -> !other.equals(name)).forEach(other -> cluster.cut(name, other));
            case STALLED_DISK -> cluster.process(name).stallFiles(true);
        }
    }

    private static boolean isRight(
            DiagnosedCluster cluster, String name, Map<String, Fault> faults, Diagnosis diagnosis) {
        Fault own = faults.get(name);
        List<String> named = diagnosis.members().stream().map(NodeId::value).toList();
        if (own == Fault.PAUSED) {
            return diagnosis.cause() == Cause.PROCESS_STALLED;
        }
        if (own == Fault.STALLED_DISK && cluster.node(name).status().storage() == StorageHealth.STALLED) {
            return diagnosis.cause() == Cause.DISK_STALLED && named.contains(name);
        }
        if (own == Fault.CUT_OFF) {
            return diagnosis.cause() == Cause.UNREACHABLE;
        }
        boolean isLeader = cluster.node(name).status().role() == Role.LEADER;
        if (diagnosis.isHealthy()) {
            return !isLeader && cluster.node(name).status().leader().isPresent();
        }
        return !named.isEmpty() && faults.keySet().containsAll(named);
    }
}
