package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartChecks.checked;
import static io.github.reactiveraft.spring.StartChecks.require;
import static io.github.reactiveraft.spring.StartChecks.started;
import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.StringUtils;

/** Makes the application a member of its cluster. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("raft.node")
final class NodeConfiguration {

    private final RaftProperties properties;
    private final MachineBean machine;
    private final List<RaftCustomizer> customizers;
    private final SortedMap<NodeId, String> addresses;
    private final NodeId self;

    NodeConfiguration(RaftProperties properties, MachineBean machine, List<RaftCustomizer> customizers) {
        this.properties = properties;
        this.machine = machine;
        this.customizers = customizers;
        this.addresses = properties.addresses();
        this.self = checked("raft.node", () -> NodeId.of(requireNonNull(properties.node())));
        checked("raft.cluster", () -> NodeId.of(properties.clusterOf(machine)));
        require(
                properties.seeds().isEmpty() && properties.token() == null,
                "raft.seeds and raft.token are for a remote client, but raft.node is set",
                "Remove them, or raft.node");
        require(
                addresses.containsKey(self),
                "raft.members does not have this node, " + self,
                "Add " + self + "=host:port to raft.members, or correct raft.node");
        require(
                StringUtils.hasText(properties.directory()),
                "raft.directory is not set",
                "Set it to a directory that outlasts restarts, and that no other node uses");
    }

    @Bean
    RSocketRaftTransport raftTransport(
            ObjectProvider<SslBundles> bundles,
            Optional<Authenticator> authenticator,
            Optional<Authorizer> authorizer) {
        String listen = properties.listen();
        RSocketRaftTransport listening = checked(
                listen == null ? "raft.members" : "raft.listen",
                () -> RSocketRaftTransport.listening(listen == null ? requireNonNull(addresses.get(self)) : listen));
        RSocketRaftTransport transport = checked("raft.members", () -> listening.peers(addresses));
        Optional<Authenticator> tokens = tokens(authenticator);
        String bundle = properties.ssl().bundle();
        if (bundle == null) {
            require(
                    tokens.isEmpty() && authorizer.isEmpty(),
                    "Tokens and an Authorizer protect nothing without TLS",
                    "Set raft.ssl.bundle");
        } else {
            transport = transport.tls(checked("raft.ssl.bundle", () -> BundleTls.of(bundles.getObject(), bundle)));
            transport = tokens.map(transport::tokens).orElse(transport);
            transport = authorizer.map(transport::authorizer).orElse(transport);
        }
        for (RaftCustomizer customizer : customizers) {
            transport = customizer.transport(transport);
        }
        return transport;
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
    RaftNode<?, ?, ?> raftNode(RSocketRaftTransport raftTransport) {
        RaftSettings settings = checked("raft.members or a RaftCustomizer", () -> RaftSettings.of(this::describe));
        String directory = requireNonNull(properties.directory());
        require(
                !directory.contains("${"),
                "raft.directory has an unresolved placeholder",
                "Set the variable in " + directory);
        return started(
                properties
                        .configure(RaftServer.of(machine.machine(), settings))
                        .transport(raftTransport)
                        .directory(Path.of(directory))
                        .start(),
                "Remove the cause, or correct the properties raft.*");
    }

    private void describe(RaftSettings.Spec spec) {
        spec.cluster(properties.clusterOf(machine)).node(self.value());
        if (properties.join()) {
            spec.joining();
        } else {
            addresses.keySet().forEach(member -> spec.members(member.value()));
        }
        properties.tune(spec);
        customizers.forEach(customizer -> customizer.settings(spec));
    }
}
