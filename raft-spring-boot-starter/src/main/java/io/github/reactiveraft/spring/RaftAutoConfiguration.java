package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.checked;
import static io.github.reactiveraft.spring.StartFailureTranslator.require;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import java.util.Optional;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * The auto-configuration that starts a node, a host or a remote client. The application runs a node or a host if
 * {@code raft.node} is set, or if {@code raft.directory} is set without {@code raft.seeds}. Otherwise it is a remote
 * client.
 *
 * <p>The dependencies of the beans determine the order of the shutdown. Spring stops the web server before it destroys
 * any bean, destroys a bean after those that use it, and waits for the {@code Mono} of each {@code close()}. The
 * starter adds the dependencies that Spring cannot see.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration"
        })
@Conditional(EnabledProperties.Starter.class)
@EnableConfigurationProperties(RaftProperties.class)
@Import({
    KnownProperties.class,
    StateMachineBeanFinder.class,
    WatchShutdown.class,
    ShutdownListener.class,
    NodeConfiguration.class,
    Member.class,
    ClientConfiguration.class,
    ClientRegistrar.class,
    ServiceConfiguration.class,
    ErrorConfiguration.class,
    UnansweredErrors.class,
    // First, because the next one wraps the handlers of return values that are there.
    EventStreamConfiguration.class,
    IdempotencyConfiguration.class,
    OpenApiConfiguration.class,
    HealthConfiguration.class,
    MetricsConfiguration.class,
    RaftEndpoint.Registration.class
})
public final class RaftAutoConfiguration {

    /** The name of the bean that is the node, the host or the remote client. */
    static final String CLIENT = "raftClient";

    /** The name of the bean that is the client of another cluster, for the recipes. */
    static final String RECIPES_CLIENT = "raftRecipesClient";

    static final String RECIPES = "raftRecipes";

    RaftAutoConfiguration() {}

    @Bean
    static BeanFactoryPostProcessor raftTypeArguments(Environment environment) {
        return beans -> {
            PropertyParsers.checkUnits(environment);
            NodeCondition.removeWhatDoesNotApply(beans, environment);
            Class<?> type = ClientConfiguration.typeOf(environment);
            // After a build ahead of time, the definition has the type that the build has chosen.
            require(
                    !AotDetector.useGeneratedArtifacts()
                            || HostingCondition.isOn(environment)
                                    == HostClient.class
                                            .getName()
                                            .equals(beans.getBeanDefinition(CLIENT)
                                                    .getBeanClassName()),
                    HostingCondition.PROPERTY + " is not what it was when the application was processed ahead of time",
                    "Build the application with the value that it is to run with");
            StateMachineBeanFinder machine = new StateMachineBeanFinder(beans, environment);
            machine.parameterize(CLIENT, type);
            machine.parameterize(ClientRegistrar.MACHINE_CLIENT, RaftClient.class);
            if (type == RaftHost.class) {
                machine.instantiateForEachReplica();
            }
            ParentContext.removeWhatItProvides(beans, environment);
        };
    }

    @Bean
    static SessionCloseOrder raftSessionsLast(ConfigurableApplicationContext context) {
        return new SessionCloseOrder(context);
    }

    @Bean(RECIPES)
    @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
    @Conditional(RecipesCondition.class)
    Recipes raftRecipes(
            RaftProperties properties,
            ConfigurableListableBeanFactory beans,
            @Qualifier(CLIENT) Optional<RaftClient<RecipeMessage, RecipeMessage, RecipeMessage>> own,
            @Qualifier(CLIENT) Optional<HostClient> hosts,
            @Qualifier(RECIPES_CLIENT) Optional<RaftClient<RecipeMessage, RecipeMessage, RecipeMessage>> other) {
        // Spring would also inject that of a parent context.
        var client = beans.containsLocalBean(RECIPES_CLIENT)
                ? other
                : own.or(() -> hosts.map(all -> all.group(DeclaredGroups.RECIPES, new RecipeMachine())));
        return checked(
                "raft.recipes.session-timeout",
                () -> Recipes.over(client.orElseThrow(), properties.recipes().sessionTimeout()));
    }
}
