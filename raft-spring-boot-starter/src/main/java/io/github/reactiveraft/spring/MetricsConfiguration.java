package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.micrometer.RaftMetrics;
import io.github.reactiveraft.micrometer.RaftObservations;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** The meters and observations of raft-micrometer. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(MeterBinder.class)
final class MetricsConfiguration {

    private final Tags tags;

    MetricsConfiguration(RaftProperties properties, MachineBean machine) {
        // The dashboard and the alerts need this tag.
        this.tags = Tags.of("raft_cluster", properties.clusterOf(machine));
    }

    @Bean
    @ConditionalOnProperty("raft.node")
    @ConditionalOnMissingBean
    RaftMetrics raftMetrics(@Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node) {
        return new RaftMetrics(node, tags);
    }

    @Bean
    @ConditionalOnProperty({"raft.node", "raft.ssl.bundle"})
    @ConditionalOnMissingBean
    TlsMetrics raftTlsMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node, RSocketRaftTransport raftTransport) {
        return new TlsMetrics(node, raftTransport.security(), tags);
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
