package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.checked;
import static io.github.reactiveraft.spring.StartFailureTranslator.configured;
import static io.github.reactiveraft.spring.StartFailureTranslator.require;
import static io.github.reactiveraft.spring.StartFailureTranslator.started;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.RecipeQuota;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Makes the application a member of its cluster. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnNode
final class NodeConfiguration {

    static final String TRANSPORT = "raftTransport";

    private static final Duration REPLAY_WAIT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(NodeConfiguration.class);

    private final RaftProperties properties;
    private final StateMachineBeanFinder machine;
    private final List<RaftCustomizer> customizers;
    private final NodeConfig config;
    private final boolean runsAlone;
    /** Null on a host. */
    private final @Nullable StateMachine<?, ?, ?> replica;

    NodeConfiguration(
            RaftProperties properties,
            StateMachineBeanFinder machine,
            List<RaftCustomizer> customizers,
            ConfigurableEnvironment environment,
            Optional<TestNodeLocation> inTest) {
        this.properties = properties;
        this.machine = machine;
        this.customizers = customizers;
        require(
                (properties.seeds().isEmpty() || areSeedsOfCommandLine(environment)) && properties.token() == null,
                "raft.seeds and raft.token are for a remote client, but raft.node is set",
                "Remove them, or raft.node");
        require(
                properties.recipes().quota() == null || machine.runsRecipes(),
                "raft.recipes.quota is set, but this node runs your state machine",
                "Set the quota on the members that run the recipes");
        machine.requireNoShards();
        this.replica = machine.isHosting() ? null : machine.machine();
        NodeProperties settings = new NodeProperties(properties, environment);
        settings.set(Setting.CLUSTER, properties.clusterOf(machine));
        NodeConfig given = settings.config();
        RaftSettings own = configured(given::settings);
        require(
                own.forwarding() || !machine.runsRecipes(),
                "The recipes need raft.forwarding, because followers tell the leader their quota",
                "Remove raft.forwarding");
        this.runsAlone =
                inTest.map(test -> relocate(test, settings, given, environment)).orElse(false);
        this.config = settings.config().customize(spec -> customizers.forEach(customizer -> customizer.settings(spec)));
    }

    /** Spring Boot takes RAFT_SEEDS, which operators export for the {@code raft} command, for {@code raft.seeds}. */
    private static boolean areSeedsOfCommandLine(ConfigurableEnvironment environment) {
        List<PropertySource<?>> others = environment.getPropertySources().stream()
                .filter(source -> !(source instanceof SystemEnvironmentPropertySource))
                .toList();
        List<String> elsewhere = new Binder(
                        ConfigurationPropertySources.from(others), new PropertySourcesPlaceholdersResolver(environment))
                .bind("raft.seeds", Bindable.listOf(String.class))
                .orElseGet(List::of);
        if (!PropertyParsers.items(elsewhere).isEmpty()) {
            return false;
        }
        LOG.info("RAFT_SEEDS is ignored: raft.node is set, so this application is a member, not a remote client");
        return true;
    }

    /** Returns whether the node runs a cluster of one in place of the configured one. */
    private static boolean relocate(
            TestNodeLocation test, NodeProperties settings, NodeConfig given, ConfigurableEnvironment environment) {
        RaftSettings own = configured(given::settings);
        boolean isAlone =
                !test.takes(configured(given::listenAddress), own.members().size(), environment);
        if (isAlone) {
            LOG.info("This test context runs {} as a cluster of one, on a free port", own.node());
            settings.set(Setting.MEMBERS, own.node() + "=127.0.0.1:0");
            settings.set(Setting.LISTEN, "");
            settings.set(Setting.JOIN, "false");
        }
        if (isAlone || !test.takes(configured(given::directory), environment)) {
            Path directory = test.temporaryDirectory();
            LOG.info("This test context keeps the data of {} in {}", own.node(), directory);
            settings.set(Setting.DIRECTORY, directory.toString());
        }
        return isAlone;
    }

    @Bean(TRANSPORT)
    @ConditionalOnNode
    RSocketRaftTransport raftTransport(
            ObjectProvider<SslBundles> bundles,
            Optional<Authenticator> authenticator,
            Optional<Authorizer> authorizer) {
        Optional<Authenticator> tokens = tokens(authenticator);
        RSocketRaftTransport transport = configured(secured(bundles)::transport);
        if (properties.ssl().bundle() == null) {
            require(
                    tokens.isEmpty() && authorizer.isEmpty(),
                    "Tokens and an Authorizer protect nothing without TLS",
                    "Set raft.ssl.bundle");
        } else {
            transport = tokens.map(transport::tokens).orElse(transport);
            transport = authorizer.map(transport::authorizer).orElse(transport);
        }
        for (RaftCustomizer customizer : customizers) {
            transport = customizer.transport(transport);
        }
        return transport;
    }

    private NodeConfig secured(ObjectProvider<SslBundles> bundles) {
        String bundle = properties.ssl().bundle();
        return bundle == null
                ? config
                : config.tls(checked("raft.ssl.bundle", () -> SslBundleTls.of(bundles.getObject(), bundle)));
    }

    private Optional<Authenticator> tokens(Optional<Authenticator> bean) {
        if (properties.tokens().isEmpty()) {
            return bean;
        }
        require(bean.isEmpty(), "There are both raft.tokens and an Authenticator bean", "Keep one of them");
        // Spring Boot binds a placeholder that it cannot resolve as it is written, which anybody could guess.
        properties
                .tokens()
                .forEach((name, token) -> require(
                        !token.contains("${"),
                        "raft.tokens." + name + " has an unresolved placeholder",
                        "Set the variable that it names"));
        return Optional.of(checked("raft.tokens", () -> Authenticator.of(properties.tokens())));
    }

    /** Never lazy: the other members need this one, even if no bean does. */
    @Bean(RaftAutoConfiguration.CLIENT)
    @Lazy(false)
    @Conditional({NodeCondition.Certain.class, HostingCondition.Off.class})
    RaftNode<?, ?, ?> raftNode(RSocketRaftTransport raftTransport, WatchShutdown watches) {
        RaftServer<?, ?, ?> server = configured(() -> config.server(Objects.requireNonNull(replica), raftTransport));
        RecipeQuota quota = config.isStoreOnDisk() ? properties.quota().onDisk() : properties.quota();
        RaftNode<?, ?, ?> node = start(server::start);
        if (machine.runsRecipes()) {
            keep(quota, node);
        }
        if (machine.runsService()) {
            started(() -> replayed(node), "Remove the cause, or run the release that has written the data");
        }
        return watches.tracked(node, machine.runsRecipes());
    }

    NodeConfig config() {
        return config;
    }

    /** Whether a test context runs a cluster of one in place of the configured one. */
    boolean runsAlone() {
        return runsAlone;
    }

    /** Blocks until the node or host listens. Each refuses the other's directory, but cannot name the property. */
    <T> T start(Supplier<? extends Mono<? extends T>> server) {
        boolean isOfHost = Files.isDirectory(config.directory().resolve("groups"));
        String action = "Remove the cause, or correct the properties raft.*";
        if (isOfHost != machine.isHosting() && Files.isDirectory(config.directory())) {
            action += ". " + HostingCondition.PROPERTY + " cannot be changed for a directory: if "
                    + (isOfHost
                            ? "a host has written this one, set it to true"
                            : "a single node has written this one, remove it");
        }
        return started(server, action);
    }

    /**
     * A release that does not fit the stored schema stops the node when that part of the log is applied, which needs a
     * leader. Waiting for that makes it a failed start, which a deployment notices. The first member of a cluster that
     * was down has no leader, so the wait is limited.
     */
    private static Mono<RaftNode<?, ?, ?>> replayed(RaftNode<?, ?, ?> node) {
        long stored = node.status().lastIndex();
        return Flux.merge(node.statuses().filter(status -> status.lastApplied() >= stored), node.terminated())
                .next()
                .take(REPLAY_WAIT, SharedSchedulers.timers())
                .thenReturn(node);
    }

    /** Empty if the node runs another state machine. */
    Optional<RecipeMachine> recipeMachine() {
        return replica instanceof RecipeMachine recipes ? Optional.of(recipes) : Optional.empty();
    }

    @SuppressWarnings("unchecked") // The node runs the recipes.
    static void keep(RecipeQuota quota, RaftNode<?, ?, ?> node) {
        quota.keep((RaftNode<RecipeMessage, RecipeMessage, RecipeMessage>) node)
                .subscribe(none -> {}, failure -> LOG.warn("node={} no longer tells its quota", node.id(), failure));
    }
}
