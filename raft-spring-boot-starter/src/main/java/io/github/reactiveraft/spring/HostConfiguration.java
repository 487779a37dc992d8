package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.configured;
import static io.github.reactiveraft.spring.StartFailureTranslator.started;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.recipes.RecipeQuota;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Makes the application a host, which runs its services and the recipes. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnNode
@Conditional(HostingCondition.class)
final class HostConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(HostConfiguration.class);

    private final NodeConfiguration member;
    private final RaftProperties properties;
    private final boolean runsRecipes;
    private final DeclaredGroups groups;
    private volatile @Nullable GroupStartup startup;

    HostConfiguration(NodeConfiguration member, RaftProperties properties, StateMachineBeanFinder machine) {
        this.member = member;
        this.properties = properties;
        this.runsRecipes = machine.runsRecipes();
        this.groups = machine.groups(RaftAutoConfiguration.CLIENT, runsRecipes);
    }

    /**
     * Never lazy: the other hosts need this one, even if no bean does. The creation of the groups begins here, because
     * other beans may call them while they are initialized.
     */
    @Bean(RaftAutoConfiguration.CLIENT)
    @Lazy(false)
    RaftHost raftHost(RSocketRaftTransport raftTransport, List<RaftCustomizer> customizers, WatchShutdown watches) {
        HostServer server = configured(() -> member.config().host(raftTransport));
        for (var kind : groups.kinds().entrySet()) {
            server = server.kind(kind.getKey(), kind.getValue());
        }
        for (RaftCustomizer customizer : customizers) {
            server = customizer.host(server);
        }
        RecipeQuota quota = member.config().isStoreOnDisk() ? properties.quota().onDisk() : properties.quota();
        RaftHost host = member.start(server::start);
        startup = startGroups(host);
        if (runsRecipes) {
            host.replicas()
                    .filter(replica -> replica.kind().equals(DeclaredGroups.RECIPES))
                    .subscribe(replica -> NodeConfiguration.keep(quota, replica.node()));
        }
        return watches.tracked(host);
    }

    /** Only after the host has started. */
    Health health() {
        return Objects.requireNonNull(startup).health();
    }

    DeclaredGroups groups() {
        return groups;
    }

    private GroupStartup startGroups(RaftHost host) {
        GroupStartup begun = new GroupStartup(
                host,
                groups.specs(),
                member.runsAlone() ? null : properties.hosting().replicas());
        Optional<String> conflict = begun.conflict();
        if (conflict.isPresent()) {
            String action = conflict.get().contains("shards=")
                    ? "Neither can be changed: declare the service as before, or give the new one another name"
                    : "Restore the backup with --as and the name of the service, and then delete the group 'main'";
            started(() -> host.close().thenReturn(host), action);
            throw new RaftStartException(conflict.get(), action, null);
        }
        begun.createAll().subscribe(null, failure -> LOG.error("node={} cannot create its groups", host.id(), failure));
        return begun;
    }
}
