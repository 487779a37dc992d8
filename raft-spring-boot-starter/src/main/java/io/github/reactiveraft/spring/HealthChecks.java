package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import java.time.Duration;
import java.util.Map;
import reactor.core.publisher.Mono;

/** What the health indicators report, in no version's types of Spring Boot. */
final class HealthChecks {

    private static final Duration LEADER_WAIT = Duration.ofSeconds(2);

    private HealthChecks() {}

    /** @param status a code of Spring Boot's {@code Status} */
    record Report(String status, Map<String, Object> details) {}

    static Mono<Report> readiness(RaftClient<?, ?, ?> client) {
        if (client instanceof RaftNode<?, ?, ?> node) {
            return Mono.fromSupplier(node::health)
                    .map(health -> new Report(
                            health.isReady() ? "UP" : "OUT_OF_SERVICE",
                            Map.of("readiness", health.readiness(), "reason", health.reason())));
        }
        // Not leaders(), which keeps the last leader when all members are gone.
        return Mono.defer(client.admin()::members)
                .map(members -> new Report("UP", Map.of("members", members.toString())))
                .take(LEADER_WAIT)
                .defaultIfEmpty(new Report("DOWN", Map.of("reason", "No leader answers: see /actuator/raft")))
                .onErrorResume(
                        RaftException.class,
                        failure -> Mono.just(new Report("DOWN", Map.of("error", failure.toString()))));
    }

    static Mono<Report> liveness(RaftNode<?, ?, ?> node) {
        return Mono.fromSupplier(node::health)
                .map(health -> new Report(health.isLive() ? "UP" : "DOWN", Map.of("reason", health.reason())));
    }
}
