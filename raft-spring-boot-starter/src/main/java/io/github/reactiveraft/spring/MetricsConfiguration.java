package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.micrometer.HostMetrics;
import io.github.reactiveraft.micrometer.RaftMetrics;
import io.github.reactiveraft.micrometer.RaftObservations;
import io.github.reactiveraft.micrometer.ServiceMetrics;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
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
    @Conditional(HostingCondition.Off.class)
    RaftMetrics raftMetrics(@Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node) {
        return new RaftMetrics(node, tags);
    }

    @Bean
    @ConditionalOnNode(withTls = true)
    @ConditionalOnMissingBean
    @Conditional(HostingCondition.Off.class)
    TlsMetrics raftTlsMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node, RSocketRaftTransport raftTransport) {
        return new TlsMetrics(node, raftTransport.security(), tags);
    }

    @Bean
    @ConditionalOnNode
    @Conditional(HostingCondition.Off.class)
    MeterBinder raftRecipesMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<?, ?, ?> node, NodeConfiguration member) {
        return registry ->
                member.recipeMachine().ifPresent(recipes -> addRecipes(registry, node.id(), member::recipeMachine));
    }

    @Bean
    @ConditionalOnNode
    @Conditional(HostingCondition.class)
    @ConditionalOnMissingBean
    HostMetrics raftHostMetrics(@Qualifier(RaftAutoConfiguration.CLIENT) RaftHost host) {
        return new HostMetrics(host, tags);
    }

    @Bean
    @ConditionalOnNode(withTls = true)
    @Conditional(HostingCondition.class)
    @ConditionalOnMissingBean
    TlsMetrics raftHostTlsMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftHost host, RSocketRaftTransport raftTransport) {
        return new TlsMetrics(host, raftTransport.security(), tags);
    }

    @Bean
    @ConditionalOnNode
    @Conditional({HostingCondition.class, RecipesCondition.class})
    MeterBinder raftHostRecipesMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftHost host, HostConfiguration member) {
        DeclaredGroups groups = member.groups();
        return registry -> addRecipes(
                registry,
                host.id(),
                () -> host.replica(DeclaredGroups.RECIPES).flatMap(replica -> groups.recipeMachine()));
    }

    @Bean
    @ConditionalOnNode
    @Conditional({HostingCondition.Off.class, ServiceCondition.class})
    @ConditionalOnMissingBean
    ServiceMetrics raftServiceMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node) {
        return new ServiceMetrics(node, tags);
    }

    @Bean
    @ConditionalOnNode
    @Conditional({HostingCondition.class, ServiceCondition.class})
    @ConditionalOnMissingBean
    ServiceMetrics raftHostServiceMetrics(
            @Qualifier(RaftAutoConfiguration.CLIENT) RaftHost host, HostConfiguration member) {
        return new ServiceMetrics(host, member.groups().serviceKinds(), tags);
    }

    /** The gauges have no value while this member has no replica of the recipes. */
    private void addRecipes(MeterRegistry registry, NodeId node, Supplier<Optional<RecipeMachine>> replica) {
        Tags ofNode = tags.and("node", node.value());
        Gauge.builder(
                        "raft.recipes.used",
                        () -> replica.get()
                                .map(recipes -> (double) recipes.usage().usedBytes())
                                .orElse(Double.NaN))
                .description("The data of the recipes, as the quota counts them")
                .baseUnit(BaseUnits.BYTES)
                .tags(ofNode)
                .register(registry);
        Gauge.builder(
                        "raft.recipes.quota",
                        () -> replica.get()
                                .map(recipes -> (double) recipes.usage().quotaBytes())
                                .orElse(Double.NaN))
                .description("The quota in force: the least of all members")
                .baseUnit(BaseUnits.BYTES)
                .tags(ofNode)
                .register(registry);
    }

    @Bean
    @Lazy(false)
    @ConditionalOnBean(ObservationRegistry.class)
    @ConditionalOnMissingBean
    RaftObservations raftObservations(BeanFactory beans, ObservationRegistry registry) {
        RaftObservations observations = new RaftObservations(registry);
        Object client = beans.getBean(RaftAutoConfiguration.CLIENT);
        if (client instanceof RaftNode<?, ?, ?> node) {
            // For as long as the node runs.
            observations.bindTo(node);
        } else if (client instanceof RaftHost host) {
            host.replicas().subscribe(replica -> observations.bindTo(replica.node()));
        }
        return observations;
    }
}
