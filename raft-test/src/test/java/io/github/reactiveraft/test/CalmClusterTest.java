package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** Clocks are wrong only if the test asks for that. */
class CalmClusterTest {

    private static final long MINUTE_MILLIS = 60_000;

    /** Answers with the log time. */
    private static final class Clock extends Sum {
        @Override
        public Long apply(Long command, ApplyContext<Long> context) {
            return context.timestamp().toEpochMilli();
        }
    }

    @Test
    void restartOfAllNodesDoesNotMoveTheLogTime() {
        assertThat(jumps(spec -> {})).allMatch(millis -> millis < MINUTE_MILLIS);
    }

    @Test
    void restartOfAllNodesMovesTheLogTimeWithWrongClocks() {
        assertThat(jumps(RaftClusterSpec::wrongClocks)).anyMatch(millis -> millis > MINUTE_MILLIS);
    }

    @Seeds(3)
    void restartOfAllHostsDoesNotMoveTheLogTime(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("clock", group -> new Clock()), spec -> {});
        hosts.createGroup(GroupSpec.of("a", "clock")).block();
        RaftClient<Long, String, Long> client = hosts.group("a", new Clock());
        long before = result(client.submit(0L));

        List.of("h1", "h2", "h3").forEach(hosts::restart);

        assertThat(result(client.submit(0L)) - before).isLessThan(MINUTE_MILLIS);
    }

    private static List<Long> jumps(Consumer<RaftClusterSpec> clocks) {
        return LongStream.rangeClosed(1, 4)
                .mapToObj(seed -> {
                    try (var cluster = RaftCluster.simulated(Clock::new, spec -> clocks.accept(spec.seed(seed)))) {
                        long before = result(cluster.submit(0L));
                        cluster.nodes().forEach(cluster::restart);
                        return result(cluster.submit(0L)) - before;
                    }
                })
                .toList();
    }

    private static long result(Mono<Long> call) {
        return call.blockOptional().orElseThrow();
    }
}
