package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * A forced recovery can commit entries that the old cluster has overwritten. Both then have a change with the same
 * number and index, so only the cluster's id tells their streams apart.
 */
class AnotherClusterTest {

    record Write(long key, String text) implements Command<Void> {}

    record Written(String text) {}

    private static final Table<Long, String> NOTES = Table.of("notes", Long.class, String.class);
    private static final Service SERVICE = Service.named("notes")
            .table(NOTES)
            .event(Written.class)
            .voidCommand(Write.class, (write, tx) -> tx.emit(new Written(tx.put(NOTES, write.key(), write.text()))))
            .build();

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final MovingClient raft = new MovingClient(memberWith("old"));
    private final ServiceClient notes = ServiceClient.of(raft, time);

    private static Member memberWith(String text) {
        Member member = Member.of(SERVICE);
        member.clusterId = Optional.of(ClusterId.of(0, 1));
        member.submit(new Write(1, text));
        return member;
    }

    private Flux<String> follow(@Nullable String position) {
        return notes.follow(NOTES, Range.all(), position)
                .map(update -> update.kind() == Update.Kind.PUT
                        ? update.value()
                        : update.kind().name());
    }

    /** Its log has another command at the same index, and its first leader submits the wakeup. */
    private static Member recoveredByForce() {
        Member member = memberWith("new");
        member.clusterId = Optional.of(ClusterId.of(0, 2));
        member.apply(member.machine.nextWakeup().orElseThrow().command());
        return member;
    }

    /** The watch has begun in the next cluster, whose next change has just the expected number. */
    private void watchTheNextCluster(int changeOfTheCommand) {
        raft.member = recoveredByForce();
        raft.member.changes.clear();
        raft.member.submit(new Write(2, "next"));
        String change = raft.member.changes.get(changeOfTheCommand).replace('\'', '"');
        raft.changes.emitNext(
                new Change<>(raft.member.log.size(), ServiceMessage.of(change)), Sinks.EmitFailureHandler.FAIL_FAST);
        time.advanceTimeBy(Duration.ofSeconds(1));
    }

    @Test
    void followerBeginsAgain() {
        StepVerifier.create(follow(null))
                .expectNext("RESET", "old", "SYNCED")
                .then(() -> watchTheNextCluster(0))
                .expectNext("RESET", "new", "next", "SYNCED")
                .thenCancel()
                .verify(Duration.ofSeconds(10));
    }

    @Test
    void subscriberOfEventsIsTold() {
        StepVerifier.create(notes.events(Written.class))
                .then(() -> watchTheNextCluster(1))
                .expectError(RaftException.ForeignPosition.class)
                .verify(Duration.ofSeconds(10));
    }

    @Test
    void positionsOfTheOldClusterAreNotContinued() {
        String ofRows = notes.follow(NOTES, Range.all())
                .flatMap(update -> Mono.justOrEmpty(update.position()))
                .blockFirst();
        String ofEvents = notes.eventPosition(Written.class).block();
        raft.member = recoveredByForce();

        StepVerifier.create(follow(ofRows).take(3))
                .expectNext("RESET", "new", "SYNCED")
                .expectComplete()
                .verify(Duration.ofSeconds(10));
        StepVerifier.create(notes.events(Written.class, ofEvents))
                .expectError(RaftException.ForeignPosition.class)
                .verify(Duration.ofSeconds(10));
    }

    /** It moves to another cluster without telling, as a client that knows no cluster ids does. */
    private static final class MovingClient implements RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> {

        private final Sinks.Many<Change<ServiceMessage>> changes =
                Sinks.many().multicast().directBestEffort();
        private Member member;

        MovingClient(Member member) {
            this.member = member;
        }

        @Override
        public Mono<ServiceMessage> submit(ServiceMessage command) {
            return Mono.fromSupplier(() -> member.apply(command));
        }

        @Override
        public Mono<ServiceMessage> read(ServiceMessage query, ReadMode mode) {
            return Mono.fromSupplier(() -> member.machine.query(query));
        }

        @Override
        public Flux<Change<ServiceMessage>> watch() {
            return Flux.never();
        }

        @Override
        public Flux<Change<ServiceMessage>> watch(long fromIndex) {
            return Flux.never();
        }

        @Override
        public Flux<Change<ServiceMessage>> watch(String topic, long fromIndex) {
            return changes.asFlux();
        }

        @Override
        public Flux<LeaderChange> leaders() {
            return Flux.never();
        }

        @Override
        public Mono<Void> close() {
            return Mono.empty();
        }
    }
}
