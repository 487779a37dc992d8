package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.micrometer.RaftMetrics;
import io.github.reactiveraft.micrometer.RaftObservations;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** The meters and observations of raft-micrometer. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({MeterBinder.class, RaftMetrics.class})
final class MetricsConfiguration {

    private final Tags tags;

    MetricsConfiguration(RaftProperties properties, StateMachineBeanFinder machine) {
        // The dashboard and the alerts need this tag.
        this.tags = Tags.of("raft_cluster", properties.clusterOf(machine));
    }

    @Bean
    @ConditionalOnNode
    @ConditionalOnMissingBean
    RaftMetrics raftMetrics(@Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node) {
        return new RaftMetrics(node, tags);
    }

    @Bean
    @ConditionalOnNode(withTls = true)
    @ConditionalOnMissingBean
    TlsMetrics raftTlsMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node, RSocketRaftTransport raftTransport) {
        return new TlsMetrics(node, raftTransport.security(), tags);
    }

    @Bean
    @ConditionalOnNode
    MeterBinder raftRecipesMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node, NodeConfiguration member) {
        Tags ofNode = tags.and("node", node.id().value());
        return registry -> member.recipeMachine().ifPresent(recipes -> {
            Gauge.builder("raft.recipes.used", () -> recipes.usage().usedBytes())
                    .description("The data of the recipes, as the quota counts them")
                    .baseUnit(BaseUnits.BYTES)
                    .tags(ofNode)
                    .register(registry);
            Gauge.builder("raft.recipes.quota", () -> recipes.usage().quotaBytes())
                    .description("The quota in force: the least of all members")
                    .baseUnit(BaseUnits.BYTES)
                    .tags(ofNode)
                    .register(registry);
        });
    }

    @Bean
    @Lazy(false)
    @ConditionalOnBean(ObservationRegistry.class)
    @ConditionalOnMissingBean
    RaftObservations raftObservations(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftClient<?, ?, ?> client, ObservationRegistry registry) {
        RaftObservations observations = new RaftObservations(registry);
        if (client instanceof RaftNode<?, ?, ?> node) {
            // For as long as the node runs.
            observations.bindTo(node);
        }
        return observations;
    }
}
