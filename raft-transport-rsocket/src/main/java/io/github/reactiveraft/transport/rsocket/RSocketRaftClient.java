package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.CatalogClient;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.ClientBudget;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientConnections;
import io.github.reactiveraft.transport.rsocket.internal.client.ClientSettings;
import io.github.reactiveraft.transport.rsocket.internal.client.ClusterLinks;
import io.github.reactiveraft.transport.rsocket.internal.client.SharedConnector;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.EventLoops;
import io.github.reactiveraft.transport.rsocket.internal.tls.DenialLog;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsDialer;
import io.github.reactiveraft.transport.rsocket.internal.tls.TlsReloader;
import io.github.reactiveraft.transport.rsocket.internal.wire.BearerToken;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.tcp.TcpClient;

/**
 * Configures a remote client of a cluster, and connects it. Immutable: every method returns a new configuration.
 * Nothing happens until {@link #connect} is subscribed to, and each subscription creates a client.
 *
 * <pre>{@code
 * RSocketRaftClient.of(new CounterStateMachine(), "counter")
 *         .seeds("10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.3:7001")
 *         .connect()
 * }</pre>
 *
 * <p>The client finds the leader, and follows it when it changes. It learns of new members, so it keeps working when
 * the members given as seeds are removed. It has a session, so each command is executed once. Calls that were
 * definitely not executed, because there is no leader or a queue is full, are retried until their timeout ends: after
 * 10 ms at first, after up to a second later, and at once when there is another leader. While there is no leader, only
 * one of the waiting calls is retried after each pause, and the others follow when it gets an answer. Any RSocket
 * client can do the same, see {@code docs/reference/protocol.md}.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class RSocketRaftClient<C, Q, R> {

    private final Codecs<C, Q, R> codecs;
    private final ClientSettings settings;
    private final @Nullable Tls tls;
    private final @Nullable Supplier<String> token;

    private RSocketRaftClient(
            Codecs<C, Q, R> codecs, ClientSettings settings, @Nullable Tls tls, @Nullable Supplier<String> token) {
        this.codecs = codecs;
        this.settings = settings;
        this.tls = tls;
        this.token = token;
    }

    /**
     * Begins the configuration of a client.
     *
     * @param codecs the codecs of the cluster's state machine, or an instance of that state machine. They may be called
     *     on any thread
     * @param cluster the cluster's name; members of another cluster refuse the client
     * @throws IllegalArgumentException if the name is not valid
     */
    public static <C, Q, R> RSocketRaftClient<C, Q, R> of(Codecs<C, Q, R> codecs, String cluster) {
        ClientSettings settings = ClientSettings.of(cluster);
        ClientRequest.prefix(settings.cluster(), settings.group());
        return new RSocketRaftClient<>(codecs, settings, null, null);
    }

    /** Begins the configuration of a client for a cluster of hosts. Finish it with {@link #connectToHosts}. */
    public static RSocketRaftClient<?, ?, ?> ofHosts(String cluster) {
        return of(new CatalogCodecs(), cluster).group(HostAdmin.CATALOG_GROUP);
    }

    /** Sets the consensus group; only needed when one cluster runs several. */
    public RSocketRaftClient<C, Q, R> group(String name) {
        ClientRequest.prefix(settings.cluster(), name);
        return with(settings.withGroup(name));
    }

    /**
     * Sets the addresses of members to connect to initially. Ideally, list all members, at the addresses that they use
     * for each other. With two or more, the client learns of a new leader even if the former one's host is unreachable.
     * Required.
     *
     * @param addresses {@code host:port}, an IPv6 address in brackets
     * @throws IllegalArgumentException if one is not valid
     */
    public RSocketRaftClient<C, Q, R> seeds(String... addresses) {
        return with(settings.withSeeds(
                Arrays.stream(addresses).map(Endpoint::toReach).toList()));
    }

    /**
     * Pins the client to the cluster with this id. If it finds only another cluster, its calls fail with
     * {@link RaftException.Rejected}, which names both ids. Without this, it works with the cluster that most seeds
     * belong to, and follows one that replaces it; see {@link RaftClient#clusterIds}.
     */
    public RSocketRaftClient<C, Q, R> clusterId(ClusterId id) {
        return with(settings.withClusterId(Objects.requireNonNull(id, "id")));
    }

    /**
     * Uses TLS, and connects only to servers whose certificates identify them as members of this cluster. Calls that
     * are refused fail with {@link RaftException.Denied}.
     */
    public RSocketRaftClient<C, Q, R> tls(Tls files) {
        return new RSocketRaftClient<>(codecs, settings, Objects.requireNonNull(files, "files"), token);
    }

    /** Authenticates with a bearer token of 1 to 16,384 characters; needs {@link #tls}. */
    public RSocketRaftClient<C, Q, R> token(String bearer) {
        String checked = BearerToken.checked(bearer);
        return token(() -> checked);
    }

    /**
     * Authenticates with a bearer token that can change over time; needs {@link #tls}. The supplier is called for each
     * connection, on any thread, and must not block.
     */
    public RSocketRaftClient<C, Q, R> token(Supplier<String> bearer) {
        return new RSocketRaftClient<>(codecs, settings, tls, Objects.requireNonNull(bearer, "bearer"));
    }

    /** Customizes outgoing connections; applied after the settings of this client. */
    public RSocketRaftClient<C, Q, R> client(UnaryOperator<TcpClient> customizer) {
        return with(settings.withTcp(customizer));
    }

    /**
     * Sets the total time for which the client retries a command or read that failed or whose outcome is unknown: 0 to
     * 1 h, default 10 s. This limits only the retries: the client waits for the answer to an attempt in progress
     * however long that takes.
     */
    public RSocketRaftClient<C, Q, R> timeout(Duration time) {
        return with(settings.with(settings.bounds().withPatience(time)));
    }

    /**
     * Sets how long the client retries a command or read.
     *
     * @deprecated Use {@link #timeout}.
     */
    @Deprecated(since = "0.3")
    @SuppressWarnings("InlineMeSuggester")
    public RSocketRaftClient<C, Q, R> patience(Duration time) {
        return timeout(time);
    }

    /**
     * Limits the number and the total size of the commands and reads that are waiting for a result. Further ones fail
     * at once with {@link RaftException.Overloaded}.
     */
    public RSocketRaftClient<C, Q, R> pending(int count, long bytes) {
        return with(settings.with(settings.bounds().withPending(count, bytes)));
    }

    /**
     * Sets the maximum size of an encoded command or query: 1 byte to 16 MiB, default 16 MiB. Members refuse what
     * exceeds the cluster's own limit.
     */
    public RSocketRaftClient<C, Q, R> entryBytes(int bytes) {
        return with(settings.with(settings.bounds().withEntryBytes(bytes)));
    }

    /**
     * Spreads linearizable reads over all voters, and over learners that are {@link #seeds}, instead of sending them
     * all to the leader. A member asks the leader for its commit index, and answers from its own state once it has
     * applied that index. The members thus share the work, but a read takes one more round trip. A member that fails
     * gets no reads for a second; the leader answers them instead.
     */
    public RSocketRaftClient<C, Q, R> readsFromFollowers() {
        return with(settings.withReadsFromFollowers());
    }

    /**
     * Creates the client, without waiting for a connection. The client keeps looking for the cluster in the background.
     * Close it after use.
     *
     * <p>If you subscribe on a thread that must not block, the client is created and emitted on another thread. With
     * {@link #tls}, the keys and certificates are read first, and the client is emitted on an event loop; if they
     * cannot be used, the Mono fails with {@link RaftException.Fatal}.
     */
    public Mono<RaftClient<C, Q, R>> connect() {
        return connect(
                dialer -> new ClusterLinks(settings, dialer).client(codecs, ClientBudget.unlimited(), () -> {}),
                RaftClient::close);
    }

    /**
     * Creates a client for all groups of a cluster of hosts, in the same way as {@link #connect}. The timeout and the
     * limits apply to each group's client. Once the pending calls of all groups take an eighth of the heap, each group
     * may fill only an equal share of that. The codecs and the group of this configuration are not used.
     */
    public Mono<HostClient> connectToHosts() {
        if (settings.clusterId() != null) {
            return Mono.error(
                    new IllegalStateException("Each group has its own cluster id: pin a client of one group instead"));
        }
        return connect(
                dialer -> new CatalogClient(new SharedConnector(settings, ClientConnections.of(settings, dialer))),
                HostClient::close);
    }

    /** The first client loads native libraries, so a thread that must not block leaves the work to another. */
    private <T> Mono<T> connect(Function<@Nullable TlsDialer, T> create, Function<T, Mono<Void>> close) {
        Mono<T> here = connectHere(create);
        return UserCodeGuard.around(Mono.defer(
                () -> Schedulers.isInNonBlockingThread() || Thread.currentThread() instanceof FastThreadLocalThread
                        ? onNewThread(here, close)
                        : here));
    }

    /** A client that is ready only after its subscriber has left is closed. */
    private static <T> Mono<T> onNewThread(Mono<T> connect, Function<T, Mono<Void>> close) {
        return Mono.create(sink -> {
            AtomicBoolean isDecided = new AtomicBoolean();
            sink.onCancel(() -> isDecided.set(true));
            Consumer<T> deliver = client -> {
                if (isDecided.compareAndSet(false, true)) {
                    sink.success(client);
                } else {
                    close.apply(client).subscribe();
                }
            };
            Thread thread =
                    new Thread(() -> UserCodeGuard.from(connect).subscribe(deliver, sink::error), "raft-connect");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private <T> Mono<T> connectHere(Function<@Nullable TlsDialer, T> create) {
        return Mono.defer(() -> {
            if (settings.seeds().isEmpty()) {
                throw new IllegalStateException("No members are known: call seeds(…) before connect()");
            }
            if (tls == null && token != null) {
                throw new IllegalStateException("Anybody on the way could read the token: call tls(…), too");
            }
            return tls == null ? Mono.fromSupplier(() -> create.apply(null)) : createSecured(tls, create);
        });
    }

    private <T> Mono<T> createSecured(Tls files, Function<@Nullable TlsDialer, T> create) {
        TlsReloader watch = new TlsReloader(files.source(), "client", any -> {});
        AtomicBoolean isCreated = new AtomicBoolean();
        return watch.start()
                .thenReturn(new TlsDialer(watch, new DenialLog("client"), settings.cluster(), null, token))
                // The subscriber must not hold up the thread that watches the files.
                .publishOn(EventLoops.shared().scheduler())
                .map(create)
                .doOnNext(client -> isCreated.set(true))
                .doFinally(end -> {
                    if (!isCreated.get()) {
                        watch.close();
                    }
                });
    }

    private RSocketRaftClient<C, Q, R> with(ClientSettings other) {
        return new RSocketRaftClient<>(codecs, other, tls, token);
    }
}
