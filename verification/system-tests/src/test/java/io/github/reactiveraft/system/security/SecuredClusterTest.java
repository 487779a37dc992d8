package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.examples.members.FreePorts;
import io.github.reactiveraft.examples.support.Guide;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Three members change their security while commands come. */
class SecuredClusterTest extends SecuredFixture {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    private final Map<String, RSocketRaftTransport> transports = new TreeMap<>();
    private final Map<String, RaftNode<Long, String, Long>> nodes = new TreeMap<>();
    private final AtomicLong doneCount = new AtomicLong();

    /** Commands without a pause; the first that fails ends them, and the test. */
    private final class Load {
        private final AtomicBoolean isOn = new AtomicBoolean(true);
        private final CompletableFuture<?> end;

        Load(List<? extends RaftClient<Long, String, Long>> clients) {
            end = Flux.fromIterable(clients)
                    .repeat(3)
                    .flatMap(client -> Mono.defer(() -> client.submit(1L)).repeat(isOn::get))
                    .doOnNext(total -> doneCount.incrementAndGet())
                    .then()
                    .toFuture();
        }

        void goOn() {
            long goal = doneCount.get() + 100;
            await(() -> doneCount.get() >= goal || end.isDone());
            assertThat(end).isNotDone();
        }

        void finish() {
            goOn();
            isOn.set(false);
            assertThat(end).succeedsWithin(LIMIT);
        }
    }

    private RSocketRaftClient<Long, String, Long> client() {
        return clientOf(transports.values().toArray(RSocketRaftTransport[]::new));
    }

    private void awaitAll(Predicate<SecurityStatus> condition) {
        await(() ->
                transports.values().stream().map(RSocketRaftTransport::security).allMatch(condition));
    }

    private RSocketRaftTransport secured(String name) {
        RSocketRaftTransport transport = listening().tls(guide.tls(name)).authorizer((caller, access) -> true);
        for (var other : transports.entrySet()) {
            transport = transport.peer(other.getKey(), other.getValue().address());
        }
        transports.put(name, transport);
        return transport;
    }

    private Members allMembers() {
        Members all = Members.of("n1", "n2", "n3");
        for (var one : transports.entrySet()) {
            all = all.at(one.getKey(), one.getValue().address());
        }
        return all;
    }

    @Test
    void membersJoinAndMoveAndAllCertificatesChangeUnderLoad() throws IOException {
        Instant firstExpiry = Instant.parse("2049-01-01T00:00:00Z");
        for (String name : NAMES) {
            guide.expire(name, firstExpiry);
        }
        var n1 = start("n1", secured("n1"), "n1");
        var n2 = start("n2", secured("n2"));
        var n3 = start("n3", secured("n3"));
        var client = connect(client().tls(guide.tls("admin")));
        client.admin().changeMembers(allMembers()).blockLast(LIMIT);
        n3.close().block(LIMIT);
        transports.remove("n3");
        Load load = new Load(List.of(client, n1, n2, start("n3", secured("n3"))));
        load.goOn();

        CompletableFuture<?> oldConnection = client.watch().then().toFuture();
        String clientReloaded = "Using the " + guide.tls("admin");
        guide.run(Guide.Step.TRUST_BOTH);
        await(() -> logged(clientReloaded + ": CAs=2") == 1);
        awaitAll(status -> status.authorities().size() == 2);
        load.goOn();
        guide.run(Guide.Step.REPLACE);
        await(() -> logged(clientReloaded + ": CAs=2") == 2);
        awaitAll(status -> !status.certificateExpiry().equals(Optional.of(firstExpiry)));
        load.goOn();
        guide.run(Guide.Step.WITHDRAW);
        awaitAll(status -> status.authorities().size() == 1);
        await(oldConnection::isCompletedExceptionally);
        load.finish();

        assertThat(client.read("").block(LIMIT)).isEqualTo(doneCount.get());
    }

    @Test
    @Tag("sweep")
    void plainClusterGoesToTlsInRollingSteps() {
        Map<NodeId, String> addresses = new TreeMap<>();
        FreePorts.after(17_700, 3)
                .forEach(port -> addresses.put(NodeId.of(NAMES.get(addresses.size())), "127.0.0.1:" + port));
        restartEach(addresses, (plain, tls) -> plain, () -> {});
        var plainClient = connect(client());
        Load before = new Load(List.of(plainClient));
        before.goOn();

        restartEach(addresses, (plain, tls) -> plain.tls(tls).unsafeConnectPlain(), before::goOn);
        restartEach(addresses, (plain, tls) -> plain.tls(tls).unsafeAcceptPlain(), before::goOn);
        before.finish();
        assertThat(transports.values()).anyMatch(one -> one.security().plainConnections() > 0);
        plainClient.close().block(LIMIT);
        awaitAll(status -> status.plainConnections() == 0);
        var client = connect(client().tls(guide.tls("admin")));
        Load after = new Load(List.of(client));
        restartEach(addresses, RSocketRaftTransport::tls, after::goOn);
        after.finish();

        assertThat(client.read("").block(LIMIT)).isEqualTo(doneCount.get());
        assertDenied(connect(client()).read(""), Reason.TLS_REQUIRED);
    }

    private void restartEach(
            Map<NodeId, String> addresses,
            BiFunction<RSocketRaftTransport, Tls, RSocketRaftTransport> step,
            Runnable afterEach) {
        addresses.forEach((id, address) -> {
            String name = id.value();
            Mono.justOrEmpty(nodes.get(name)).flatMap(RaftNode::close).block(LIMIT);
            RSocketRaftTransport transport =
                    step.apply(RSocketRaftTransport.listening(address).peers(addresses), guide.tls(name));
            transports.put(name, transport);
            nodes.put(name, start(name, transport, "n1", "n2", "n3"));
            afterEach.run();
        });
    }
}
