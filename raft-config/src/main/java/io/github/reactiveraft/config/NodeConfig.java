package io.github.reactiveraft.config;

import static io.github.reactiveraft.config.internal.Setting.CLUSTER;
import static io.github.reactiveraft.config.internal.Setting.DIRECTORY;
import static io.github.reactiveraft.config.internal.Setting.GROUP;
import static io.github.reactiveraft.config.internal.Setting.HAND_OVER_WHEN_SLOW;
import static io.github.reactiveraft.config.internal.Setting.JOIN;
import static io.github.reactiveraft.config.internal.Setting.LISTEN;
import static io.github.reactiveraft.config.internal.Setting.MAX_FEATURE_LEVEL;
import static io.github.reactiveraft.config.internal.Setting.MAX_QUEUE_TIME;
import static io.github.reactiveraft.config.internal.Setting.MEMBERS;
import static io.github.reactiveraft.config.internal.Setting.NODE;
import static io.github.reactiveraft.config.internal.Setting.PROBATION;
import static io.github.reactiveraft.config.internal.Setting.STRICT_BOOTSTRAP;
import static io.github.reactiveraft.config.internal.Setting.TLS_CHECK_INTERVAL;
import static io.github.reactiveraft.config.internal.Setting.UNSAFE_ACCEPT_PLAIN;
import static io.github.reactiveraft.config.internal.Setting.UNSAFE_CONNECT_PLAIN;
import static io.github.reactiveraft.config.internal.Setting.WARM_UP;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.internal.DataDirectory;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.config.internal.SettingValues;
import io.github.reactiveraft.config.internal.ValueParser;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.Tls;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures a node from pairs of names and string values, as in a properties file. {@code raft-server} and the Spring
 * Boot starter read their settings with this class, so the names are the same everywhere. The manual's page of settings
 * lists them.
 *
 * <pre>{@code
 * NodeConfig config = NodeConfig.of(Map.of(
 *         "cluster", "tally",
 *         "node", "n1",
 *         "members", "n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001",
 *         "directory", "/var/lib/tally",
 *         "election-timeout", "2s"));
 * Mono<RaftNode<Long, String, Long>> node = config.server(new Tally()).start();
 * }</pre>
 *
 * <p>Immutable. A setting with an empty value is treated as not set. A wrong setting causes an
 * {@link IllegalArgumentException} that names it: at once if it is unknown or malformed, and in the call that needs it
 * if it is missing or out of range.
 */
public final class NodeConfig {

    private static final Logger LOG = LoggerFactory.getLogger(NodeConfig.class);

    private final SettingValues values;
    private final TuningSettings tuning;
    private final @Nullable Tls tls;
    private final Consumer<RaftSettings.Spec> changes;

    private NodeConfig(SettingValues values, @Nullable Tls tls, Consumer<RaftSettings.Spec> changes) {
        this.values = values;
        this.tuning = new TuningSettings(values);
        this.tls = tls;
        this.changes = changes;
    }

    /** Creates a configuration from a map of setting names, such as {@code election-timeout}, to their values. */
    public static NodeConfig of(Map<String, String> settings) {
        return of(settings, UnaryOperator.identity());
    }

    /**
     * Creates a configuration from properties, including their defaults. A value that is not a string is converted with
     * {@code toString()}.
     */
    public static NodeConfig of(Properties settings) {
        Map<String, String> texts = new HashMap<>();
        settings.stringPropertyNames().forEach(name -> texts.put(name, settings.getProperty(name)));
        settings.forEach((name, value) -> texts.put(name.toString(), value.toString()));
        // Properties takes a byte order mark for a part of the first name, also if that line is empty or a comment.
        texts.keySet().removeIf(name -> TextFiles.strip(name).matches("(?s)([#!].*)?"));
        return of(texts);
    }

    /**
     * Creates a configuration like {@link #of(Map)} whose error messages spell the names of settings as your users do,
     * for example as command-line options.
     *
     * @param labels maps the name of a setting to its spelling in messages, as in {@code name -> "--" + name}
     */
    public static NodeConfig of(Map<String, String> settings, UnaryOperator<String> labels) {
        return new NodeConfig(new SettingValues(settings, labels), null, spec -> {});
    }

    /** Returns a copy that secures the node's connections with TLS, using these keys and certificates. */
    public NodeConfig tls(Tls keys) {
        return new NodeConfig(values, keys, changes);
    }

    /**
     * Returns a copy that also changes the node's settings in code. The change is applied after the named settings, and
     * after the changes from earlier calls.
     */
    public NodeConfig customize(Consumer<RaftSettings.Spec> change) {
        return new NodeConfig(values, tls, changes.andThen(change));
    }

    /**
     * Returns a {@link RaftServer} for the state machine, with the settings, transport and data directory of this
     * configuration. Nothing runs until you subscribe to {@link RaftServer#start}.
     */
    public <C, Q, R> RaftServer<C, Q, R> server(StateMachine<C, Q, R> machine) {
        return server(machine, transport());
    }

    /**
     * Returns a {@link RaftServer} like {@link #server(StateMachine)}, but with the given transport. Use it to add
     * options to {@link #transport()}, such as tokens or an authorizer.
     */
    public <C, Q, R> RaftServer<C, Q, R> server(StateMachine<C, Q, R> machine, RSocketRaftTransport transport) {
        warnOfEmptySwitches();
        new HostSettings(values).warnOnSingleNode();
        RaftServer<C, Q, R> server = new StoreSettings(values)
                .store(node(), false)
                .server(machine, settings())
                .transport(transport)
                .storage(RaftStorage.in(directory()).with(tuning.storage()).log());
        server = tuning.ifSet(server, WARM_UP, values::isOn, RaftServer::warmUp);
        server = tuning.ifSet(server, MAX_FEATURE_LEVEL, values::smallNumber, RaftServer::maxFeatureLevel);
        server = tuning.ifSet(server, PROBATION, values::duration, RaftServer::probation);
        server = tuning.ifSet(server, HAND_OVER_WHEN_SLOW, values::isOn, RaftServer::handOverWhenSlow);
        server = tuning.ifSet(server, MAX_QUEUE_TIME, values::duration, RaftServer::maxQueueTime);
        return values.isOn(STRICT_BOOTSTRAP) ? server.strictBootstrap() : server;
    }

    /**
     * Returns a {@link HostServer} with the settings, transport and data directory of this configuration. Add its
     * {@link HostServer#kind kinds of groups}, and start it.
     *
     * @throws IllegalArgumentException if a setting is missing or out of range, or does not apply to a host, such as
     *     {@code group}
     */
    public HostServer host() {
        return host(transport());
    }

    /**
     * Returns a {@link HostServer} like {@link #host()}, but with the given transport. Use it to add options to
     * {@link #transport()}, such as tokens or an authorizer.
     */
    public HostServer host(RSocketRaftTransport transport) {
        warnOfEmptySwitches();
        return new HostSettings(values)
                .appliedTo(HostServer.of(settings()))
                .store(new StoreSettings(values).store(node(), true))
                .transport(transport)
                .directory(directory());
    }

    /**
     * Builds the node's {@link RaftSettings}: the names of the cluster, group, node and members, and everything that
     * {@link #tune} sets.
     */
    public RaftSettings settings() {
        String cluster = values.parsed(CLUSTER, text -> nameOf("cluster", text));
        String group = values.parsed(GROUP, text -> nameOf("group", text));
        boolean isJoining = isJoining();
        String[] initial = members().keySet().stream().map(NodeId::value).toArray(String[]::new);
        return RaftSettings.of(spec -> {
            spec.cluster(cluster).group(group).node(node().value());
            tune(isJoining ? spec.joining() : spec.members(initial));
        });
    }

    /**
     * Applies the configured timing, limits, and policies for snapshots and sessions to a spec. It does not set the
     * names of the cluster or its nodes, so you can also use it for the simulated nodes of a test.
     */
    public void tune(RaftSettings.Spec spec) {
        tuning.applyTo(spec);
        changes.accept(spec);
    }

    /** A new transport that knows the addresses of the members. */
    public RSocketRaftTransport transport() {
        String address = listenAddress();
        Map<NodeId, String> peers = members();
        // Port 0 stands for any free one, which only a node without peers can use.
        if (peers.size() == 1 && address.matches(".*:0+")) {
            peers.remove(node());
        }
        RSocketRaftTransport listening =
                values.checked(() -> RSocketRaftTransport.listening(address), values.has(LISTEN) ? LISTEN : MEMBERS);
        return secured(tuning.appliedTo(values.checked(() -> listening.peers(peers), MEMBERS)));
    }

    /** Where the node listens, as {@code host:port}. */
    public String listenAddress() {
        if (values.has(LISTEN)) {
            return values.parsed(LISTEN, ValueParser::address);
        }
        String own = members().get(node());
        if (own == null) {
            throw notAMember("set " + values.label(JOIN) + " and " + values.label(LISTEN));
        }
        return own;
    }

    /** Where the node keeps its data. The setting may begin with {@code ~} or {@code file:}. */
    public Path directory() {
        return values.parsed(DIRECTORY, DataDirectory::of);
    }

    /** Whether the setting {@code store} keeps the rows on disk, so that the heap does not limit them. */
    public boolean isStoreOnDisk() {
        return new StoreSettings(values).isOnDisk();
    }

    private void warnOfEmptySwitches() {
        values.emptySwitches()
                .forEach(setting -> LOG.warn(
                        "{} has no value, so it counts as not set: write true or false", values.label(setting)));
    }

    private RSocketRaftTransport secured(RSocketRaftTransport transport) {
        if (tls == null) {
            for (Setting setting : List.of(UNSAFE_CONNECT_PLAIN, UNSAFE_ACCEPT_PLAIN)) {
                if (values.isOn(setting)) {
                    throw new IllegalArgumentException(
                            values.label(setting) + " needs TLS: without it, all connections are plaintext");
                }
            }
            return transport;
        }
        RSocketRaftTransport secured =
                transport.tls(tuning.ifSet(tls, TLS_CHECK_INTERVAL, values::duration, Tls::checkEvery));
        if (values.isOn(UNSAFE_CONNECT_PLAIN)) {
            return secured.unsafeConnectPlain();
        }
        return values.isOn(UNSAFE_ACCEPT_PLAIN) ? secured.unsafeAcceptPlain() : secured;
    }

    private boolean isJoining() {
        boolean isInitialMember = members().containsKey(node());
        if (!isInitialMember && !values.isOn(JOIN) && !values.isOn(STRICT_BOOTSTRAP)) {
            throw notAMember("set " + values.label(JOIN));
        }
        return values.isOn(JOIN) || !isInitialMember;
    }

    private IllegalArgumentException notAMember(String remedy) {
        return new IllegalArgumentException(values.label(MEMBERS) + " does not have this node, " + node() + ". Correct "
                + values.label(NODE) + ", or " + remedy + " for a new node of a running cluster");
    }

    private NodeId node() {
        return values.parsed(NODE, NodeConfig::name);
    }

    private SortedMap<NodeId, String> members() {
        return values.parsed(MEMBERS, ValueParser::members);
    }

    /** Clusters and groups are named by the rule for nodes. */
    private static String nameOf(String kind, String text) {
        try {
            return name(text).value();
        } catch (IllegalArgumentException wrong) {
            // Without the cause, because some reports show only the innermost message.
            throw new IllegalArgumentException("A " + kind
                    + " name takes 1 to 64 characters out of A-Z a-z 0-9 _ . - but was '" + text.strip() + "'");
        }
    }

    private static NodeId name(String text) {
        return NodeId.of(text.strip());
    }
}
