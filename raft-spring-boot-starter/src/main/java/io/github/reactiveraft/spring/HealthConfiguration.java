package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import java.time.Duration;
import java.util.Set;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/** The health indicators {@code raft} and, on a node, {@code raftLiveness}. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HealthIndicator.class, Endpoint.class})
@ConditionalOnEnabledHealthIndicator("raft")
final class HealthConfiguration {

    private static final Duration LEADER_WAIT = Duration.ofSeconds(2);

    @Bean
    @ConditionalOnMissingBean(name = "raftHealthIndicator")
    ReactiveHealthIndicator raftHealthIndicator(@Qualifier(RaftAutoConfiguration.CLIENT) RaftClient<?, ?, ?> client) {
        if (client instanceof RaftNode<?, ?, ?> node) {
            return () -> Mono.fromSupplier(node::health)
                    .map(health -> Health.status(health.isReady() ? Status.UP : Status.OUT_OF_SERVICE)
                            .withDetail("readiness", health.readiness())
                            .withDetail("reason", health.reason())
                            .build());
        }
        // Not leaders(), which keeps the last leader when all members are gone.
        return () -> client.members()
                .map(members -> Health.up().withDetail("members", members.toString()))
                .take(LEADER_WAIT)
                .defaultIfEmpty(Health.down().withDetail("reason", "No leader answers: see /actuator/raft"))
                .onErrorResume(RaftException.class, failure -> Mono.just(Health.down(failure)))
                .map(Health.Builder::build);
    }

    @Bean
    @ConditionalOnProperty("raft.node")
    @ConditionalOnMissingBean(name = "raftLivenessHealthIndicator")
    ReactiveHealthIndicator raftLivenessHealthIndicator(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node) {
        return () -> Mono.fromSupplier(node::health)
                .map(health -> Health.status(health.isLive() ? Status.UP : Status.DOWN)
                        .withDetail("reason", health.reason())
                        .build());
    }

    /** Not default properties: they would fail the start wherever an indicator that they name is switched off. */
    @Bean
    @ConditionalOnProperty("raft.node")
    @ConditionalOnBooleanProperty(name = "management.endpoint.health.probes.enabled", matchIfMissing = true)
    static BeanPostProcessor raftProbeGroups() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (bean instanceof HealthEndpointProperties health) {
                    includeByDefault(health, "readiness", Set.of("readinessState", "raft"));
                    includeByDefault(health, "liveness", Set.of("livenessState", "raftLiveness"));
                }
                return bean;
            }
        };
    }

    private static void includeByDefault(HealthEndpointProperties health, String name, Set<String> indicators) {
        var group = health.getGroup().computeIfAbsent(name, absent -> new HealthEndpointProperties.Group());
        if (group.getInclude() == null && group.getExclude() == null) {
            group.setInclude(indicators);
        }
    }
}
