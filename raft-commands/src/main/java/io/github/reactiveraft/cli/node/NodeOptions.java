package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.cli.access.AccessFiles;
import io.github.reactiveraft.cli.access.RequiredRole;
import io.github.reactiveraft.cli.option.Converters;
import io.github.reactiveraft.cli.option.TlsOptions;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.config.internal.SettingValues;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Peers;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Mono;

/** The options of one member in a process of its own, as a picocli mixin: all settings of a node, and its security. */
public final class NodeOptions {

    @Option(
            names = "--http",
            required = true,
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "Where to listen for HTTP; port 0 for any free one. Required.")
    private @Nullable Address http;

    @Mixin
    private TlsOptions tls = new TlsOptions();

    @Option(
            names = "--admin",
            split = ",",
            paramLabel = "NAME",
            description = "With TLS, clients that have the role admin, by the names of their certificates or tokens.")
    private List<String> admins = new ArrayList<>();

    @Option(
            names = "--roles",
            paramLabel = "FILE",
            description = "With TLS, lines 'CLIENT none|read|write|admin [PREFIX...]'; * stands for all other clients."
                    + " Changes apply without a restart (default: everybody may write).")
    private @Nullable Path roles;

    @Option(
            names = "--tokens",
            paramLabel = "DIR",
            description = "With TLS, also let clients in by a bearer token: one file NAME.token for each. Changes apply"
                    + " without a restart.")
    private @Nullable Path tokens;

    /** Known when the node starts, if it has TLS. */
    private volatile @Nullable SecurityStatus security;

    private volatile @Nullable AccessFiles access;
    private final SettingFlags flags;
    private final @Nullable Function<Authorizer.Request, List<RequiredRole>> needs;
    private CommandSpec command = CommandSpec.create();

    public NodeOptions(String defaultCluster) {
        this(defaultCluster, null);
    }

    /** @param needs tells which names a request touches, for roles with a prefix; null if there are none */
    public NodeOptions(String defaultCluster, @Nullable Function<Authorizer.Request, List<RequiredRole>> needs) {
        this(defaultCluster, needs, false);
    }

    /** @param canHost whether the help lists the settings of a host */
    public NodeOptions(
            String defaultCluster, @Nullable Function<Authorizer.Request, List<RequiredRole>> needs, boolean canHost) {
        this.flags =
                new SettingFlags(Map.of(Setting.CLUSTER, defaultCluster, Setting.TIMEOUT, Member.TIMEOUT), canHost);
        this.needs = needs;
    }

    /** The parser calls it, before it reads the command line. */
    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec spec) {
        command = spec;
        flags.addTo(spec);
    }

    /** Throws {@link ParameterException} if they do not fit together. */
    public RaftSettings settings() {
        return checked(() -> config().settings());
    }

    /** Empty without TLS, and until the member is made. */
    public Optional<AccessFiles> access() {
        return Optional.ofNullable(access);
    }

    /** Whether {@code --store} keeps the rows on disk. */
    public boolean isStoreOnDisk() {
        return checked(() -> config().isStoreOnDisk());
    }

    /** Where to listen for HTTP. */
    public Address http() {
        return Objects.requireNonNull(http, "The parser requires --http");
    }

    /** Empty without TLS, and until the member has started. */
    public Optional<SecurityStatus> security() {
        return Optional.ofNullable(security);
    }

    /**
     * Starts the member; it reads its tokens and roles now, and again until it ends.
     *
     * @throws ParameterException if the options do not fit together
     * @throws StartFailure if the tokens or roles cannot be used
     */
    public <C, Q, R> Mono<RaftNode<C, Q, R>> start(StateMachine<C, Q, R> machine) {
        RaftServer<C, Q, R> server = checked(() -> {
            NodeConfig config = securedConfig();
            return config.server(machine, transport(config));
        });
        return server.start().doOnNext(node -> access().ifPresent(files -> files.reloadUntil(node.terminated())));
    }

    /**
     * Like {@link #start}, but the member is a host.
     *
     * @param completion adds the kinds to the host
     */
    public Mono<RaftHost> startHost(UnaryOperator<HostServer> completion) {
        HostServer server = checked(() -> {
            NodeConfig config = securedConfig();
            return completion.apply(config.host(transport(config)));
        });
        return server.start().doOnNext(host -> access().ifPresent(files -> files.reloadUntil(host.terminated())));
    }

    /**
     * The member that the options describe. Throws as {@link #start} does.
     *
     * @deprecated It has only some of the settings. Use {@link #start}.
     */
    @Deprecated
    public Member member() {
        return checked(() -> {
            NodeConfig config = securedConfig();
            RaftSettings settings = config.settings();
            RSocketRaftTransport transport = transport(config);
            SettingValues values = new SettingValues(flags.texts(), flags::label);
            return new Member(
                    settings.cluster(),
                    settings.node(),
                    Address.parse(config.listenAddress()),
                    values.parsed(Setting.MEMBERS, Peers::parse),
                    config.directory(),
                    settings.snapshots(),
                    settings.isJoining(),
                    settings.readmitsEmptyMembers(),
                    plain -> transport);
        });
    }

    /** Says which node runs where, as the beginning of a sentence. */
    public String description() {
        NodeConfig config = config();
        RaftSettings settings = config.settings();
        return settings.node() + " of cluster " + settings.cluster() + " listens on " + config.listenAddress()
                + ", keeps its data in " + config.directory();
    }

    private NodeConfig config() {
        return NodeConfig.of(flags.texts(), flags::label);
    }

    private NodeConfig securedConfig() {
        return tls.isOn() ? config().tls(tls.files(true)) : config();
    }

    /** The transport with its tokens and roles. */
    private RSocketRaftTransport transport(NodeConfig config) {
        RSocketRaftTransport transport = config.transport();
        if (config.listenAddress().matches(".*:0+")) {
            throw new IllegalArgumentException("--listen needs a port that the others know, not 0");
        }
        if (!tls.isOn()) {
            requireNoAccessControl();
            return transport;
        }
        AccessFiles clients = new AccessFiles(tokens, roles, adminNames(), needs);
        RSocketRaftTransport controlled = (tokens == null ? transport : transport.tokens(clients)).authorizer(clients);
        access = clients;
        security = controlled.security();
        return controlled;
    }

    private void requireNoAccessControl() {
        if (!adminNames().isEmpty() || roles != null) {
            throw new IllegalArgumentException(
                    (roles == null ? "--admin" : "--roles") + " needs --tls: without it, everybody may do everything");
        }
        if (tokens != null) {
            throw new IllegalArgumentException("--tokens needs --tls: without it, anybody on the way could read them");
        }
    }

    /** A common name may have spaces, so only commas separate. */
    private List<String> adminNames() {
        return admins.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private <T> T checked(Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException unfit) {
            throw new ParameterException(command.commandLine(), String.valueOf(unfit.getMessage()), unfit);
        }
    }

    /** For options that take {@code HOST:PORT}. */
    public static final class AddressConverter implements ITypeConverter<Address> {

        @Override
        public Address convert(String text) {
            return Converters.converted(Address::parse, text);
        }
    }
}
