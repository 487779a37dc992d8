package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Clients that write, follow and consume while clusters come and go. Each note names the one that was written before
 * it, so a follower that mixes the histories of two clusters finds a broken chain.
 */
final class NotesWorkload implements Workload<ServiceMessage, ServiceMessage, ServiceMessage> {

    record Note(long id, long previous) {}

    record Write(long id) implements Command<Void> {}

    record Count() implements Query<Long> {}

    private static final Table<Long, Note> NOTES = Table.of("notes", Long.class, Note.class);
    private static final DurableConsumer<Note> READER = DurableConsumer.of("reader", Note.class);
    private static final Service SERVICE = Service.named("notes")
            .table(NOTES)
            .consumer(READER)
            .voidCommand(Write.class, (write, tx) -> {
                long count = tx.count(NOTES, Range.all());
                long previous = tx.get(NOTES, count).map(Note::id).orElse(0L);
                tx.emit(tx.put(NOTES, count + 1, new Note(write.id(), previous)));
            })
            .query(Count.class, (count, view) -> view.count(NOTES, Range.all()))
            .build();

    private final Simulation simulation;
    private final Scheduler timers;
    private final RandomGenerator random;
    private final Set<Long> consumed = new HashSet<>();
    private long lastId;
    private int operationCount;

    NotesWorkload(Simulation simulation) {
        this.simulation = simulation;
        this.timers = simulation.scheduler();
        this.random = simulation.random("notes");
    }

    @Override
    public StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine(int commandVersion, Replica replica) {
        return SERVICE.machine();
    }

    @Override
    public Codecs<ServiceMessage, ServiceMessage, ServiceMessage> codecs() {
        return ServiceMessage.codecs();
    }

    @Override
    public Mono<Void> use(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        ServiceClient notes = ServiceClient.of(client, timers);
        Flux<Void> writes = Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextInt(1_500)), timers))
                .flatMap(due -> notes.submit(new Write(++lastId)))
                .onErrorComplete(RaftException.class)
                .repeat();
        return Mono.when(writes, copies(notes), consume(notes));
    }

    private Mono<Void> consume(ServiceClient notes) {
        return notes.consume(
                READER, delivery -> Mono.just(consumed.add(delivery.event().id())));
    }

    /** The complete copies of a follower. */
    private Flux<SortedMap<Long, Note>> copies(ServiceClient notes) {
        SortedMap<Long, Note> copy = new TreeMap<>();
        return notes.follow(NOTES, Range.all())
                .doOnNext(update -> update.applyTo(copy))
                .filter(update -> update.position().isPresent())
                .map(update -> copy)
                .doOnNext(this::requireOneHistory);
    }

    private void requireOneHistory(SortedMap<Long, Note> copy) {
        long previous = 0;
        for (Note note : copy.values()) {
            if (note.previous() != previous) {
                simulation.fail(new AssertionError("In the copy of a follower, " + note + " follows " + previous));
            }
            previous = note.id();
        }
        operationCount++;
    }

    @Override
    public Mono<Void> probe(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        ServiceClient notes = ServiceClient.of(client, timers);
        return Mono.defer(() -> notes.submit(new Write(++lastId)))
                .then(notes.read(new Count()))
                .then();
    }

    /** A new note reaches a follower and the consumer. */
    @Override
    public Mono<Void> finish(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        ServiceClient notes = ServiceClient.of(client, timers);
        return Mono.defer(() -> {
            long id = ++lastId;
            Flux<?> followed =
                    copies(notes).takeUntil(copy -> copy.values().stream().anyMatch(note -> note.id() == id));
            Flux<?> delivered = Flux.interval(Duration.ofMillis(200), timers).takeUntil(tick -> consumed.contains(id));
            Mono<?> resumed = client.submit(Signature.message(new BuiltIn.Resume()))
                    .doOnNext(outcome -> Outcomes.open(outcome, null));
            return Mono.when(
                    resumed,
                    notes.submit(new Write(id)),
                    followed,
                    Mono.firstWithSignal(delivered.then(), consume(notes)));
        });
    }

    @Override
    public boolean canPause() {
        return true;
    }

    @Override
    public int operationCount() {
        return operationCount;
    }
}
