package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import reactor.core.scheduler.Scheduler;

/** The beans of {@link RaftTest}. None is closed: they hold nothing real, and closing would wait for virtual time. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RaftProperties.class)
@Import({KnownProperties.class, StateMachineBeanFinder.class, WatchShutdown.class, ClientRegistrar.class})
final class SliceConfiguration {

    @Bean
    static BeanFactoryPostProcessor raftTypeArguments(Environment environment) {
        return beans -> {
            StateMachineBeanFinder machine = new StateMachineBeanFinder(beans, environment);
            if (machine.isHosting()) {
                machine.instantiateForEachReplica();
                machine.parameterize(ClientRegistrar.MACHINE_CLIENT, RaftClient.class);
            } else {
                machine.makePrototype();
                machine.parameterize("raftCluster", RaftCluster.class);
                machine.parameterize("raftClient", RaftClient.class);
                machine.parameterize("raftNode", RaftNode.class);
            }
        };
    }

    private static Recipes recipesOf(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client,
            RaftProperties properties,
            Scheduler simulated) {
        return Recipes.builder(client)
                .sessionTimeout(properties.recipes().sessionTimeout())
                .timers(simulated)
                .blockingScheduler(simulated)
                .build();
    }

    private static int nodeCount() {
        return SliceExtension.annotationOf(SliceExtension.currentTest().getRequiredTestClass())
                .nodes();
    }

    private static Consumer<RaftSettings.Spec> settings(
            RaftProperties properties, Environment environment, List<RaftCustomizer> customizers) {
        NodeConfig config = new NodeProperties(properties, environment).config();
        return settings -> {
            StartFailureTranslator.configured(() -> {
                config.tune(settings);
                return settings;
            });
            customizers.forEach(customizer -> customizer.settings(settings));
        };
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(HostingCondition.Off.class)
    static final class Nodes {

        @Bean
        @SuppressWarnings("unchecked") // All machines come from one bean definition, so they have the same types.
        RaftCluster<?, ?, ?> raftCluster(
                StateMachineBeanFinder bean,
                RaftProperties properties,
                Environment environment,
                List<RaftCustomizer> customizers) {
            RaftCluster<?, ?, ?> cluster = RaftClusterExtension.clustersOf(SliceExtension.currentTest())
                    .simulated(
                            () -> (StateMachine<Object, Object, Object>) bean.machine(),
                            spec -> spec.nodes(nodeCount()).settings(settings(properties, environment, customizers)));
            cluster.awaitConverged().block();
            return cluster;
        }

        @Bean(destroyMethod = "")
        RaftClient<?, ?, ?> raftClient(RaftCluster<?, ?, ?> cluster) {
            return cluster.backgroundClient("application");
        }

        @Bean(destroyMethod = "")
        @Fallback
        RaftNode<?, ?, ?> raftNode(RaftCluster<?, ?, ?> cluster) {
            return cluster.node(1).raft().orElseThrow();
        }

        @Bean(name = ClientRegistrar.TIMERS, destroyMethod = "", autowireCandidate = false)
        Scheduler raftServiceTimers(RaftCluster<?, ?, ?> cluster) {
            return cluster.scheduler();
        }

        /** Lazy, because only a cluster of the recipes can have it. */
        @Bean(destroyMethod = "")
        @Lazy
        @ConditionalOnMissingBean
        Recipes raftRecipes(
                Optional<RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage>> ofRecipes,
                RaftProperties properties) {
            var cluster = ofRecipes.orElseThrow(() -> new RaftStartException(
                    "@RaftTest simulates one group, and that runs your state machine",
                    "Set " + HostingCondition.PROPERTY + "=true to simulate the recipes beside it",
                    null));
            return recipesOf(cluster.backgroundClient("recipes"), properties, cluster.scheduler());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(HostingCondition.class)
    static final class Hosts {

        @Bean
        HostCluster raftHosts(
                StateMachineBeanFinder machine,
                RaftProperties properties,
                Environment environment,
                List<RaftCustomizer> customizers) {
            // Recipes that are in another cluster in production are simulated here, too.
            DeclaredGroups groups =
                    machine.groups("raftHosts", machine.runsRecipes() || RecipesCondition.areElsewhere(environment));
            HostCluster hosts = RaftClusterExtension.clustersOf(SliceExtension.currentTest())
                    .hosts(
                            groups.kinds(),
                            spec -> spec.nodes(nodeCount()).settings(settings(properties, environment, customizers)));
            int replicaCount = Math.min(
                    nodeCount(),
                    Objects.requireNonNullElse(properties.hosting().replicas(), DeclaredGroups.USUAL_REPLICA_COUNT));
            groups.specs()
                    .forEach(spec ->
                            hosts.createGroup(spec.withReplicas(replicaCount)).block());
            hosts.awaitBalance().block();
            return hosts;
        }

        @Bean(destroyMethod = "")
        HostClient raftClient(HostCluster hosts) {
            return hosts.backgroundClient();
        }

        @Bean(name = ClientRegistrar.TIMERS, destroyMethod = "", autowireCandidate = false)
        Scheduler raftServiceTimers(HostCluster hosts) {
            return hosts.scheduler();
        }

        @Bean(destroyMethod = "")
        @Conditional(RecipesCondition.class)
        @ConditionalOnMissingBean
        Recipes raftRecipes(HostClient raftClient, HostCluster hosts, RaftProperties properties) {
            return recipesOf(
                    raftClient.group(DeclaredGroups.RECIPES, new RecipeMachine()), properties, hosts.scheduler());
        }
    }
}
