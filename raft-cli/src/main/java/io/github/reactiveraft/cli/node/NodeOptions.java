package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Peers;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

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

    @Option(
            names = "--tls",
            paramLabel = "DIR",
            description = "Use mutual TLS on --listen, with cert.pem, key.pem and ca.pem from this directory. Replace"
                    + " the files to rotate them. HTTP stays plain.")
    private @Nullable Path tls;

    @Option(
            names = "--admin",
            split = ",",
            paramLabel = "NAME",
            description =
                    "With --tls, the clients that may change members and take backups, by the names of their certificates or tokens. Nobody else can then.")
    private List<String> admins = new ArrayList<>();

    @Option(
            names = "--tokens",
            paramLabel = "DIR",
            description =
                    "With --tls, also let clients in by a bearer token: one file NAME.token for each, read at the start.")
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

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    public NodeOptions(String defaultCluster) {
        this.cluster = NodeId.of(defaultCluster);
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
     * The member that the options describe. Reads the tokens.
     *
     * @throws ParameterException if the options do not fit together
     * @throws StartFailure if the tokens cannot be used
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
        if (tls == null && (connectsPlain || acceptsPlain)) {
            throw wrong((connectsPlain ? "--unsafe-connect-plain" : "--unsafe-accept-plain") + " needs --tls");
        }
        if (tls == null && !admins.isEmpty()) {
            throw wrong("--admin needs --tls: without it, everybody may do everything");
        }
        if (tls == null && tokens != null) {
            throw wrong("--tokens needs --tls: without it, anybody on the way could read them");
        }
        Authenticator bearers = tokens == null ? null : TokenFiles.in(tokens);
        return new Member(
                cluster.value(),
                given(id),
                given(listen),
                given(peers),
                given(data),
                snapshots(),
                isJoining || !isInitialMember,
                refillsEmptyDisks,
                plain -> secured(plain, bearers));
    }

    /** Adds the options that a {@link Member} does not hold. */
    public <C, Q, R> RaftServer<C, Q, R> configure(RaftServer<C, Q, R> server) {
        RaftServer<C, Q, R> limited = maxFeatureLevel == null ? server : server.maxFeatureLevel(maxFeatureLevel);
        return isBootstrapStrict ? limited.strictBootstrap() : limited;
    }

    private RSocketRaftTransport secured(RSocketRaftTransport plain, @Nullable Authenticator bearers) {
        if (tls == null) {
            return plain;
        }
        RSocketRaftTransport secured = plain.tls(
                        Tls.pem(tls.resolve("cert.pem"), tls.resolve("key.pem"), tls.resolve("ca.pem")))
                .authorizer((caller, access) -> access != Authorizer.Access.ADMIN || admins.contains(caller.name()));
        if (bearers != null) {
            secured = secured.tokens(bearers);
        }
        if (connectsPlain || acceptsPlain) {
            secured = connectsPlain ? secured.unsafeConnectPlain() : secured.unsafeAcceptPlain();
        }
        security = secured.security();
        return secured;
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
