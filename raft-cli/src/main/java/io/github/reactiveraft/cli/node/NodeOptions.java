package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.cli.access.AccessFiles;
import io.github.reactiveraft.cli.access.Need;
import io.github.reactiveraft.cli.option.TlsOptions;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import io.github.reactiveraft.examples.members.Peers;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
import picocli.CommandLine.TypeConversionException;
import reactor.core.publisher.Mono;

/** The options of one member in a process of its own, as a picocli mixin. */
public final class NodeOptions {

    /** A tenth of a snapshot interval is kept in the log. */
    private static final int TRAILING_DIVISOR = 10;

    @Option(
            names = "--id",
            required = true,
            paramLabel = "ID",
            converter = IdConverter.class,
            description = "This node's name.")
    private @Nullable NodeId id;

    @Option(
            names = "--listen",
            required = true,
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "Where to listen for the other nodes and for clients.")
    private @Nullable Address listen;

    @Option(
            names = "--http",
            required = true,
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "Where to listen for HTTP; port 0 for any free one.")
    private @Nullable Address http;

    @Option(
            names = "--peers",
            required = true,
            paramLabel = "ID=HOST:PORT,...",
            converter = PeersConverter.class,
            description = "The initial members and their addresses, the same on all of them. Once the cluster exists,"
                    + " they only help this node to find it.")
    private @Nullable Peers peers;

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "This node's directory, made at the first start; no other process may use it.")
    private @Nullable Path data;

    @Option(
            names = "--strict-bootstrap",
            description = "Bootstrap a new cluster only when all --peers answer and are empty. A node that is not among"
                    + " them waits to be added. Recommended: the same command line is then right at every start.")
    private boolean isBootstrapStrict;

    @Option(
            names = "--join",
            description = "Do not bootstrap a new cluster; wait to be added to an existing one. Keep the option at"
                    + " later starts.")
    private boolean isJoining;

    @Option(
            names = "--max-feature-level",
            paramLabel = "LEVEL",
            description =
                    "Do not switch on features above this level, so that an upgrade can be rolled back. Level 0 is"
                            + " release 0.2; level 1 gives the cluster its id (default: no limit).")
    private @Nullable Integer maxFeatureLevel;

    @Option(
            names = "--refill-empty-disks",
            description = "Re-add members that come back without their data: they get it from the others, and"
                    + " vote again after that. Set it on all nodes.")
    private boolean refillsEmptyDisks;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            converter = IdConverter.class,
            description = "The cluster's name, the same on every node (default: ${DEFAULT-VALUE}).")
    private NodeId cluster;

    @Option(
            names = "--snapshot-entries",
            paramLabel = "COUNT",
            defaultValue = "100000",
            description = "After how many entries to take a snapshot and delete the log before it, from 1 (default:"
                    + " ${DEFAULT-VALUE}). A tenth as many entries are kept for nodes that are slightly behind.")
    private long snapshotEntries;

    @Mixin
    private TimingOptions timing = new TimingOptions();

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

    @Option(
            names = "--unsafe-connect-plain",
            description = "With --tls, as a running cluster's first step: still open and accept plain connections.")
    private boolean connectsPlain;

    @Option(
            names = "--unsafe-accept-plain",
            description = "With --tls, as the second step: still accept plain connections.")
    private boolean acceptsPlain;

    /** Known when the node starts, if it has TLS. */
    private volatile @Nullable SecurityStatus security;

    private volatile @Nullable AccessFiles access;
    private final @Nullable Function<Authorizer.Request, List<Need>> needs;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    public NodeOptions(String defaultCluster) {
        this(defaultCluster, null);
    }

    /** @param needs tells which names a request touches, for roles with a prefix; null if there are none */
    public NodeOptions(String defaultCluster, @Nullable Function<Authorizer.Request, List<Need>> needs) {
        this.cluster = NodeId.of(defaultCluster);
        this.needs = needs;
    }

    public String cluster() {
        return cluster.value();
    }

    /** Empty without TLS, and until the member is made. */
    public Optional<AccessFiles> access() {
        return Optional.ofNullable(access);
    }

    /** Where to listen for HTTP. */
    public Address http() {
        return given(http);
    }

    /** Empty without TLS, and until the member has started. */
    public Optional<SecurityStatus> security() {
        return Optional.ofNullable(security);
    }

    /**
     * The member that the options describe. Reads the tokens and roles.
     *
     * @throws ParameterException if the options do not fit together
     * @throws StartFailure if the tokens or roles cannot be used
     */
    public Member member() {
        boolean isInitialMember = given(peers).addresses().containsKey(given(id));
        if (!isInitialMember && !isJoining && !isBootstrapStrict) {
            throw wrong("--id " + id + " is not among the --peers "
                    + String.join(",", given(peers).names()) + "; a new node for a running cluster takes --join");
        }
        if (maxFeatureLevel != null && maxFeatureLevel < 0) {
            throw wrong("--max-feature-level takes 0 or more, but is " + maxFeatureLevel);
        }
        if (given(listen).port() == 0) {
            throw wrong("--listen needs a port that the others know, not 0");
        }
        UnaryOperator<RSocketRaftTransport> secured = tls.isOn() ? secured() : plain();
        checked(timing::timing);
        return new Member(
                cluster.value(),
                given(id),
                given(listen),
                given(peers),
                given(data),
                snapshots(),
                isJoining || !isInitialMember,
                refillsEmptyDisks,
                secured);
    }

    /** Adds the options that a {@link Member} does not hold. */
    public <C, Q, R> RaftServer<C, Q, R> configure(RaftServer<C, Q, R> server) {
        RaftServer<C, Q, R> limited = maxFeatureLevel == null ? server : server.maxFeatureLevel(maxFeatureLevel);
        return isBootstrapStrict ? limited.strictBootstrap() : limited;
    }

    /** Starts the member; it reads its tokens and roles again until it ends. Throws as {@link #member()} does. */
    public <C, Q, R> Mono<Nodes<C, Q, R>> start(Supplier<? extends StateMachine<C, Q, R>> machine) {
        return Nodes.start(List.of(member()), machine, timing.timing(), this::configure)
                .doOnNext(nodes -> access().ifPresent(files -> files.reloadUntil(nodes.terminated())));
    }

    private UnaryOperator<RSocketRaftTransport> plain() {
        if (connectsPlain || acceptsPlain) {
            throw wrong((connectsPlain ? "--unsafe-connect-plain" : "--unsafe-accept-plain") + " needs --tls");
        }
        if (!adminNames().isEmpty() || roles != null) {
            throw wrong(
                    (roles == null ? "--admin" : "--roles") + " needs --tls: without it, everybody may do everything");
        }
        if (tokens != null) {
            throw wrong("--tokens needs --tls: without it, anybody on the way could read them");
        }
        return UnaryOperator.identity();
    }

    private UnaryOperator<RSocketRaftTransport> secured() {
        Tls files = checked(() -> tls.files(true));
        AccessFiles clients = new AccessFiles(tokens, roles, adminNames(), needs);
        access = clients;
        return plain -> {
            RSocketRaftTransport secured = plain.tls(files).authorizer(clients);
            if (tokens != null) {
                secured = secured.tokens(clients);
            }
            if (connectsPlain || acceptsPlain) {
                secured = connectsPlain ? secured.unsafeConnectPlain() : secured.unsafeAcceptPlain();
            }
            security = secured.security();
            return secured;
        };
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
            throw wrong(String.valueOf(unfit.getMessage()));
        }
    }

    private SnapshotPolicy snapshots() {
        if (snapshotEntries < 1) {
            throw wrong("--snapshot-entries takes 1 or more, but is " + snapshotEntries);
        }
        return new SnapshotPolicy(
                snapshotEntries, SnapshotPolicy.defaults().byteCount(), snapshotEntries / TRAILING_DIVISOR);
    }

    /** Says which node runs where, as the beginning of a sentence. */
    public String description() {
        return id + " of cluster " + cluster + " listens on " + listen + ", keeps its data in " + data;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** The parser has checked that no required option is missing. */
    private static <T> T given(@Nullable T option) {
        if (option == null) {
            throw new IllegalStateException("A required option is missing");
        }
        return option;
    }

    private static <T> T converted(Function<String, T> parser, String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException wrong) {
            throw new TypeConversionException(String.valueOf(wrong.getMessage()));
        }
    }

    static final class IdConverter implements ITypeConverter<NodeId> {
        @Override
        public NodeId convert(String text) {
            return converted(NodeId::of, text);
        }
    }

    /** For options that take {@code HOST:PORT}. */
    public static final class AddressConverter implements ITypeConverter<Address> {
        @Override
        public Address convert(String text) {
            return converted(Address::parse, text);
        }
    }

    static final class PeersConverter implements ITypeConverter<Peers> {
        @Override
        public Peers convert(String text) {
            return converted(Peers::parse, text);
        }
    }
}
