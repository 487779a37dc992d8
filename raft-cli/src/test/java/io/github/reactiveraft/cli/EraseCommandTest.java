package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/** What {@code raft erase} says of the copies that it leaves on hosts. */
@Tag("slow")
class EraseCommandTest extends HostFixture {

    /** The id of the first event of another group. */
    private static final String DELIVERY = "mailer-1000000000000000001-5-1";

    record Say(String text) implements Command<String> {}

    private final Service parrot = Service.named("parrot")
            .idempotencyKeyRetention(Duration.ofHours(2))
            .command(Say.class, (say, tx) -> say.text())
            .build();

    /** A service whose failed work is discarded just after a snapshot. */
    private final class Discarding extends ForwardingStateMachine<ServiceMessage, ServiceMessage, ServiceMessage> {

        private volatile long failedCount = 1;

        Discarding() {
            super(parrot.machine());
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            failedCount = 0;
            return super.snapshot();
        }

        @Override
        public Map<String, Long> figures() {
            return Map.of("failed", failedCount, "bytes timers", 0L);
        }
    }

    private volatile Mono<Void> beforeSnapshot = Mono.empty();
    private volatile Mono<Void> beforeLaterSnapshot = Mono.empty();
    private volatile Map<String, Long> figures = Map.of();

    private final class Staged extends ForwardingStateMachine<ServiceMessage, ServiceMessage, ServiceMessage> {

        private final Mono<Void> first;

        Staged(Mono<Void> first) {
            super(parrot.machine());
            this.first = first;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return first.thenMany(super.snapshot());
        }

        @Override
        public Map<String, Long> figures() {
            return figures;
        }
    }

    @BeforeEach
    void create() {
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("parrot", parrot::machineFor)
                .kind("broken", group -> new Staged(Mono.error(new IllegalStateException("no snapshot"))))
                .kind("discarding", group -> new Discarding())
                .kind("staged", group -> new Staged(Mono.defer(() -> beforeSnapshot)))
                .kind("staged-later", group -> new Staged(Mono.defer(() -> beforeLaterSnapshot)));
        bootstrap(1);
    }

    @Test
    void eachKindOfKeyIsListedWithItsOwnEnd() {
        raft("groups create a --kind parrot --replicas 1").done();
        ServiceClient client = parrot.client(first(), "a");

        client.submit(new Say("hello"), DELIVERY).block(LIMIT);
        assertThat(raft("erase").done())
                .contains("the keys of a consumer's events", "until 2h after", "may stay for ever")
                .doesNotContain("under idempotency keys");

        client.submit(new Say("hello"), "request-1").block(LIMIT);
        assertThat(raft("erase").done()).contains("under idempotency keys", "until their retention of 2h ends");
    }

    @Test
    void copyThatTheStateDropsDuringTheErasureIsListed() {
        raft("groups create a --kind discarding --replicas 1").done();

        assertThat(raft("erase").done()).contains("failed work (1)");
        assertThat(raft("erase").done()).doesNotContain("failed work");
    }

    @Test
    void copyThatReachesAGroupWhileAnotherErasesIsListed() {
        raft("groups create a --kind staged --replicas 1").done();
        raft("groups create b --kind parrot --replicas 1").done();
        beforeSnapshot = parrot.client(first(), "b")
                .submit(new Say("hello"), DELIVERY)
                .then()
                .cache();

        assertThat(raft("erase").done()).contains("b: copies may remain in results under the keys of a consumer's");
    }

    @Test
    void consumersAreNamedIfTheyMayHaveReachedAGroupThatHadErased() {
        raft("groups create a --kind staged --shards 2 --replicas 1").done();
        assertThat(raft("erase").done()).doesNotContain("consumer");

        figures = Map.of("backlog mailer", 0L);

        assertThat(raft("erase").done()).containsOnlyOnce("a consumer has passed");
        assertThat(raft("erase --group a").done()).containsOnlyOnce("a consumer has passed");
        assertThat(raft("erase --group a.0of2").done()).doesNotContain("consumer");
    }

    @Test
    void consumersOfAGroupThatIsDeletedBeforeItsTurnAreNamed() {
        raft("groups create a --kind parrot --replicas 1").done();
        raft("groups create b --kind staged --replicas 1").done();
        raft("groups create source --kind parrot --replicas 1").done();
        beforeSnapshot = parrot.client(first(), "a")
                .submit(new Say("secret"), DELIVERY)
                .then(first().admin().deleteGroup("source"))
                .cache();

        assertThat(raft("erase --timeout 3s").done()).contains("a consumer has passed");
    }

    /** The group b takes the place of one that the command has listed, as a group that is replaced does. */
    @ParameterizedTest
    @ValueSource(strings = {"b", "c"})
    void groupThatIsCreatedMeanwhileIsErasedToo(String name) throws IOException {
        raft("groups create b --kind echo --replicas 1").done();
        raft("groups create z --kind staged --replicas 1").done();
        beforeSnapshot = first().admin()
                .deleteGroup("b")
                .then(first().admin().createGroup(GroupSpec.of(name, "echo").withReplicas(1)))
                .then(Mono.defer(() -> {
                    RaftClient<String, String, String> client = first().group(name, new Echo());
                    return client.submit("secret").then(client.submit("overwritten"));
                }))
                .then()
                .cache();

        raft("erase").done();

        try (Stream<Path> files = Files.walk(replica(1, name))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("secret"));
        }
    }

    @Test
    void expiredRowsAreListedAndAPauseIsPartOfEachEnd() {
        raft("groups create a --kind staged --replicas 1").done();

        figures = Map.of("copies expired-rows", 1L);
        assertThat(raft("erase").done()).contains("rows that have expired").doesNotContain("paused");

        figures = Map.of("failed", 0L, "bytes timers", 0L, "copies key-bytes", 9L, "paused", 1L);
        assertThat(raft("erase").done())
                .contains("ends, which does not happen while the service is paused")
                .doesNotContain("expired");
    }

    @Test
    void groupThatIsDeletedMeanwhileDoesNotFailTheErasure() {
        raft("groups create a --kind staged --replicas 1").done();
        raft("groups create b --kind echo --replicas 1").done();
        Path directory = replica(1, "b");
        beforeSnapshot = first().admin().deleteGroup("b").cache();

        raft("erase --timeout 3s").done();

        assertThat(directory).doesNotExist();
    }

    @Test
    void groupThatIsCreatedAndDeletedMeanwhileIsLeftToTheHosts() {
        createTwoGroupsDuringTheErasure();
        beforeLaterSnapshot = first().admin().deleteGroup("c").cache();

        Run erase = raft("erase --timeout 3s");

        assertThat(erase.done()).contains("a consumer has passed");
        assertThat(erase.err()).containsSubsequence("c: it was deleted meanwhile", "Hosts: h1 has erased");
    }

    @Test
    void failureOfASuccessorWithTheSameNameIsNotForgotten() {
        createTwoGroupsDuringTheErasure();
        beforeLaterSnapshot = first().admin()
                .deleteGroup("c")
                .then(first().admin().createGroup(GroupSpec.of("c", "broken").withReplicas(1)))
                .then()
                .cache();

        Run erase = raft("erase --timeout 3s");

        erase.failed(1);
        assertThat(erase.out()).contains("c: h1 has NOT erased");
    }

    private void createTwoGroupsDuringTheErasure() {
        raft("groups create a --kind staged --replicas 1").done();
        beforeSnapshot = first().admin()
                .createGroup(GroupSpec.of("b", "staged-later").withReplicas(1))
                .then(first().admin().createGroup(GroupSpec.of("c", "echo").withReplicas(1)))
                .then()
                .cache();
    }

    @Test
    void directoryOfADeletedGroupIsNamed() throws IOException {
        raft("groups create gone --kind echo --replicas 1").done();
        raft("groups create stays --kind echo --replicas 1").done();
        write("gone", "secret");
        Path aside = Files.createDirectories(root.resolve("h1/groups/aside"));
        Files.copy(replica(1, "gone").resolve("identity"), aside.resolve("identity"));
        raft("groups delete gone --yes").done();
        Files.createDirectories(root.resolve("h1/groups/empty"));

        Run whole = raft("erase");

        whole.failed(1);
        assertThat(whole.out()).contains("h1 has NOT erased", aside.toString()).doesNotContain("empty");
        raft("erase --group stays").done();
        assertThat(raft("erase --group never --timeout 1s").failed(2)).contains("know no group never");
    }
}
