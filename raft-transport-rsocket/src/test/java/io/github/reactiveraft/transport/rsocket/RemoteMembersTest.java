package io.github.reactiveraft.transport.rsocket;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodecTest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** A client asks scripted gateways about the members, over real connections. */
class RemoteMembersTest {

    private static final Members BEFORE = new Members(
            Members.of("n1", "n2").voters(), Collections.emptySortedSet(), Collections.emptySortedMap(), 77);

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final ScriptedGateway gateway = new ScriptedGateway(7);

    @AfterEach
    void close() {
        clients.close();
        peers.close();
    }

    private RaftClient<String, String, String> connect(RSocketRaftTransport... members) {
        return clients.connect(TextClients.describe(members));
    }

    private static MemberStep step(String member, Kind kind, int percent) {
        return new MemberStep(NodeId.of(member), kind, percent);
    }

    @Test
    void questionsAreAnswered() {
        RaftClient<String, String, String> client =
                connect(peers.start("n1", gateway.changing(BEFORE, any -> Flux.empty())));

        assertThat(client.admin().members().block(Peers.SOON)).isEqualTo(BEFORE);
        assertThat(client.admin().planChange(BEFORE.without("n2")).collectList().block(Peers.SOON))
                .containsExactly(new PlannedStep("[n1]", 1), new PlannedStep("[n1] and [n2]", 0));
        assertThat(client.admin().memberStatuses().block(Peers.SOON)).isEqualTo(MembersTextCodecTest.STATUSES);
        assertThat(client.admin().diagnose().block(Peers.SOON)).isEqualTo(MembersTextCodecTest.DIAGNOSIS);
    }

    /** The first member fails after two steps, and the second one tells only what comes after two more. */
    @Test
    void changeGoesOnWithTheNextMember() {
        Members wanted = Members.of("n2", "n3").at("n3", "host-3:7000");
        gateway.changing(
                BEFORE,
                any -> Flux.just(step("n3", Kind.ADDED, 0), step("n3", Kind.CATCHING_UP, 50))
                        .concatWith(Flux.error(new Unavailable("the leader is gone"))));
        ScriptedGateway next = new ScriptedGateway(9)
                .changing(BEFORE, any -> Flux.just(step("n3", Kind.ADDED, 0), step("n1", Kind.REMOVED, 0)));
        RaftClient<String, String, String> client = connect(peers.start("n1", gateway), peers.start("n2", next));

        StepVerifier.create(client.admin().changeMembers(wanted))
                .expectNext(step("n3", Kind.ADDED, 0), step("n3", Kind.CATCHING_UP, 50), step("n1", Kind.REMOVED, 0))
                .expectNext(step("n3", Kind.PROMOTED, 100), step("n1", Kind.DEMOTED, 0))
                .expectComplete()
                .verify(Peers.SOON);

        assertThat(gateway.wanted).containsExactly(wanted);
        assertThat(next.wanted)
                .as("replaces no other change meanwhile")
                .containsExactly(new Members(wanted.voters(), wanted.learners(), wanted.addresses(), 77));
    }

    @Test
    void refusalKeepsItsReasonAndChangesNoLeader() {
        gateway.changing(BEFORE, any -> Flux.error(new Rejected("n3 does not answer", null)));
        ScriptedGateway other = new ScriptedGateway(9);
        RaftClient<String, String, String> client = connect(peers.start("n1", gateway), peers.start("n2", other));

        for (int i = 0; i < 2; i++) {
            StepVerifier.create(client.admin().changeMembers(BEFORE.with("n3")))
                    .expectErrorSatisfies(failure ->
                            assertThat(failure).isInstanceOf(Rejected.class).hasMessageContaining("n3 does not answer"))
                    .verify(Peers.SOON);
        }

        assertThat(gateway.wanted).hasSize(2);
        assertThat(other.wanted).isEmpty();
    }

    @Test
    void invalidAddressIsRefusedBeforeItIsSent() {
        RaftClient<String, String, String> client = connect(peers.start("n1", gateway));

        StepVerifier.create(client.admin().changeMembers(BEFORE.at("n2", "two words")))
                .expectError(Rejected.class)
                .verify(Peers.SOON);
        StepVerifier.create(client.admin().planChange(BEFORE.at("n2", "two words")))
                .expectError(Rejected.class)
                .verify(Peers.SOON);

        assertThat(gateway.wanted).isEmpty();
    }

    /** The only seed is replaced by two members while a client reads and watches. */
    @Test
    void clientFollowsMembersThatReplaceAllSeeds() {
        gateway.watching(from -> Flux.just(new Change<>(from, Bytes.empty())).concatWith(Flux.never()));
        ScriptedGateway next = new ScriptedGateway(9).watching(RemoteMembersTest::twoChanges);
        ScriptedGateway third = new ScriptedGateway(11).watching(RemoteMembersTest::twoChanges);
        RSocketRaftTransport two = peers.start("n2", next);
        RSocketRaftTransport three = peers.start("n3", third);
        RSocketRaftTransport seed = peers.start(
                RSocketRaftTransport.listening("127.0.0.1:0").peer("n2", two.address()), Peers.node("n1"), gateway);
        RaftClient<String, String, String> client = clients.spreading(seed);
        List<Long> watched = new CopyOnWriteArrayList<>();
        gateway.known.tryEmitNext(Members.of("n1"));
        gateway.leads(1, "n1");
        client.leaders().blockFirst(Peers.SOON);
        client.watch(5).subscribe(change -> watched.add(change.index()), failure -> {});
        await(() -> watched.size() == 1);

        next.known.tryEmitNext(Members.of("n2", "n3").at("n3", three.address()));
        next.leads(2, "n2");
        gateway.leads(2, "n2");
        await(() -> watched.size() == 2);
        seed.stop().block(Peers.SOON);

        StepVerifier.create(Flux.range(0, 40).concatMap(i -> client.read("q" + i)))
                .expectNextCount(40)
                .expectComplete()
                .verify(Peers.SOON);
        assertThat(next.readCount).hasValue(20);
        assertThat(third.readCount).hasValue(20);
        assertThat(watched).containsExactly(5L, 6L);
    }

    private static Flux<Change<Bytes>> twoChanges(long from) {
        return Flux.just(new Change<>(from, Bytes.empty()), new Change<>(from + 1, Bytes.empty()))
                .concatWith(Flux.never());
    }

    private static void await(BooleanSupplier condition) {
        Flux.interval(Duration.ofMillis(5))
                .takeUntil(tick -> condition.getAsBoolean())
                .blockLast(Peers.SOON);
    }
}
