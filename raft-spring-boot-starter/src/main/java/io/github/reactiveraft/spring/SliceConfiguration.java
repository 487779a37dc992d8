package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Mono;

/** The beans of {@link RaftTest}. None is closed: they hold nothing real, and closing would wait for virtual time. */
@Configuration(proxyBeanMethods = false)
@Conditional(HostingCondition.Off.class)
@EnableConfigurationProperties(RaftProperties.class)
@Import(KnownProperties.class)
final class SliceConfiguration {

    @Bean
    static BeanFactoryPostProcessor raftTypeArguments(Environment environment) {
        return beans -> {
            StateMachineBeanFinder machine = new StateMachineBeanFinder(beans, environment);
            machine.makePrototype();
            machine.parameterize("raftCluster", RaftCluster.class);
            machine.parameterize("raftClient", RaftClient.class);
            machine.parameterize("raftNode", RaftNode.class);
        };
    }

    @Bean
    @SuppressWarnings("unchecked") // All machines come from one bean definition, so they have the same types.
    RaftCluster<?, ?, ?> raftCluster(
            ConfigurableListableBeanFactory beans,
            RaftProperties properties,
            Environment environment,
            List<RaftCustomizer> customizers) {
        ExtensionContext test = SliceExtension.currentTest();
        RaftTest slice = SliceExtension.annotationOf(test.getRequiredTestClass());
        StateMachineBeanFinder bean = new StateMachineBeanFinder(beans, environment);
        RaftCluster<?, ?, ?> cluster = RaftClusterExtension.clustersOf(test)
                .simulated(
                        () -> (StateMachine<Object, Object, Object>) bean.machine(),
                        spec -> spec.nodes(slice.nodes()).settings(settings(properties, environment, customizers)));
        cluster.awaitConverged().block();
        return cluster;
    }

    static Consumer<RaftSettings.Spec> settings(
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

    @Bean(destroyMethod = "")
    RaftClient<?, ?, ?> raftClient(RaftCluster<?, ?, ?> cluster) {
        return cluster.backgroundClient("application");
    }

    @Bean(destroyMethod = "")
    @Fallback
    RaftNode<?, ?, ?> raftNode(RaftCluster<?, ?, ?> cluster) {
        return cluster.node(1).raft().orElseThrow();
    }

    @Bean
    @Conditional(ServiceCondition.class)
    @ConditionalOnMissingBean
    ServiceClient raftServiceClient(
            @Qualifier("raftClient") RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft,
            RaftCluster<?, ?, ?> cluster) {
        return ServiceClient.of(raft, cluster.scheduler());
    }

    /** Lazy, because only a cluster of the recipes can have it. */
    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    Recipes raftRecipes(
            Optional<RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage>> ofRecipes, RaftProperties properties) {
        var cluster = ofRecipes.orElseThrow(() -> new RaftStartException(
                "@RaftTest simulates one cluster, and that runs your state machine",
                "Test what uses Recipes in a configuration without the StateMachine bean",
                null));
        return Recipes.over(
                cluster.backgroundClient("recipes"), properties.recipes().sessionTimeout(), cluster.scheduler());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ServerSentEvent.class)
    @Conditional({ServiceCondition.class, HostingCondition.Off.class})
    static final class Web {

        @Bean
        ServerSentEvents raftServerSentEvents(ServiceClient client, RaftCluster<?, ?, ?> cluster, BeanFactory beans) {
            return new ServerSentEvents(client, WebJson.of(beans), cluster.scheduler(), Mono.never());
        }
    }
}
