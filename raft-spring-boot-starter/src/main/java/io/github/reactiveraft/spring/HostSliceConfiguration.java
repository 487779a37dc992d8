package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;

/** The beans of {@link RaftTest} for an application on hosts. As in {@link SliceConfiguration}, none is closed. */
@Configuration(proxyBeanMethods = false)
@Conditional(HostingCondition.class)
@EnableConfigurationProperties(RaftProperties.class)
@Import({KnownProperties.class, StateMachineBeanFinder.class, WatchShutdown.class, ServiceClientRegistrar.class})
final class HostSliceConfiguration {

    @Bean
    HostCluster raftHosts(
            StateMachineBeanFinder machine,
            RaftProperties properties,
            Environment environment,
            List<RaftCustomizer> customizers) {
        ExtensionContext test = SliceExtension.currentTest();
        int hostCount = SliceExtension.annotationOf(test.getRequiredTestClass()).nodes();
        // Recipes that are in another cluster in production are simulated here, too.
        DeclaredGroups groups =
                machine.groups("raftHosts", machine.runsRecipes() || RecipesCondition.areElsewhere(environment));
        HostCluster hosts = RaftClusterExtension.clustersOf(test)
                .hosts(
                        groups.kinds(),
                        spec -> spec.nodes(hostCount)
                                .settings(SliceConfiguration.settings(properties, environment, customizers)));
        int replicaCount = Math.min(
                hostCount,
                Objects.requireNonNullElse(properties.hosting().replicas(), DeclaredGroups.USUAL_REPLICA_COUNT));
        groups.specs()
                .forEach(spec ->
                        hosts.createGroup(spec.withReplicas(replicaCount)).block());
        hosts.awaitBalance().block();
        return hosts;
    }

    @Bean(name = RaftAutoConfiguration.CLIENT, destroyMethod = "")
    HostClient raftClient(HostCluster hosts) {
        return hosts.backgroundClient();
    }

    @Bean(name = ServiceClientRegistrar.TIMERS, destroyMethod = "", autowireCandidate = false)
    Scheduler raftServiceTimers(HostCluster hosts) {
        return hosts.scheduler();
    }

    @Bean(destroyMethod = "")
    @Conditional(RecipesCondition.class)
    @ConditionalOnMissingBean
    Recipes raftRecipes(HostClient raftClient, HostCluster hosts, RaftProperties properties) {
        return Recipes.over(
                raftClient.group(DeclaredGroups.RECIPES, new RecipeMachine()),
                properties.recipes().sessionTimeout(),
                hosts.scheduler());
    }
}
