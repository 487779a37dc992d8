package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.internal.ServiceBytes;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** A service's state machine that is fed by hand, as a node would feed it. A twin on disk must do the same. */
final class Member {

    final StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine;
    final List<ServiceMessage> log = new ArrayList<>();
    final List<String> changes = new ArrayList<>();

    /** Of the cluster that the next commands belong to. */
    Optional<ClusterId> clusterId = Optional.empty();

    private final ServiceMachine twin;
    private MemoryStore store = new MemoryStore();
    private final boolean logsWrites;
    long term = 1;
    private long index;
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");

    private Member(Service service, boolean logsWrites) {
        this(service::machine, logsWrites);
    }

    private Member(
            Supplier<StateMachine<ServiceMessage, ServiceMessage, ServiceMessage>> machines, boolean logsWrites) {
        this.logsWrites = logsWrites;
        machine = machines.get();
        twin = (ServiceMachine) machines.get();
        twin.storedState().open(store);
        executions().filter(any -> logsWrites).forEach(each -> each.switchedOn(machine.commandVersion()));
    }

    Stream<LeaderExecution> executions() {
        return Stream.of(machine, twin).map(each -> each.leaderExecution().orElseThrow());
    }

    /** The leader of a new cluster. */
    static Member of(Service service) {
        return bootstrapped(new Member(service, true));
    }

    /** The member of a new cluster that logs commands, as release 0.3 does. */
    static Member replaying(Service service) {
        return bootstrapped(new Member(service, false));
    }

    /** The same before its first entry, so it has no schema yet. */
    static Member blank(Service service) {
        return new Member(service, false);
    }

    static Member of(Service service, GroupId group) {
        return bootstrapped(new Member(() -> service.machineFor(group), true));
    }

    private static Member bootstrapped(Member member) {
        member.apply(member.machine.nextWakeup().orElseThrow().command());
        member.upgrade();
        return member;
    }

    /** Another release on this one's snapshot, which arrives in chunks of a few bytes. */
    Member restartedAs(Service service) {
        return restartedAs(service, logsWrites);
    }

    Member restartedAs(Service service, boolean isSwitchedOn) {
        Member next = new Member(service, isSwitchedOn);
        byte[] snapshot = snapshot();
        StepVerifier.create(next.machine.restore(Flux.range(0, (snapshot.length + 6) / 7)
                        .map(n -> ByteBuffer.wrap(snapshot, 7 * n, Math.min(7, snapshot.length - 7 * n)))))
                .verifyComplete();
        twin.storedState().save(store);
        assertThat(bytes(twin.storedState().toStream(store))).isEqualTo(snapshot);
        MemoryStore converted = new MemoryStore();
        next.twin
                .storedState()
                .toStore(Flux.just(ByteBuffer.wrap(snapshot)), converted)
                .block();
        assertThat(bytes(next.twin.storedState().toStream(converted))).isEqualTo(snapshot);
        next.store = store.copy();
        next.twin.storedState().open(next.store);
        next.index = index;
        next.now = now;
        return next;
    }

    /** A member of a new cluster that was restored paused from this one's snapshot. */
    Member restoredPaused(Service service) {
        Member next = new Member(service, true);
        ByteBuffer snapshot = ByteBuffer.wrap(snapshot()).putInt(0, ServiceBytes.PAUSED_STATE);
        next.machine.restore(Flux.just(snapshot)).block();
        next.twin.storedState().toStore(Flux.just(snapshot), next.store).block();
        next.twin.storedState().open(next.store);
        next.index = index;
        next.now = now;
        return next;
    }

    /** Another release that replays this one's log. */
    Member replayedBy(Service service) {
        Member next = new Member(service, logsWrites);
        log.forEach(next::install);
        next.now = now;
        return next;
    }

    byte[] snapshot() {
        return bytes(machine.snapshot());
    }

    static byte[] bytes(Publisher<ByteBuffer> chunks) {
        ByteBuffer whole = Objects.requireNonNull(Chunks.join(Flux.from(chunks)).block());
        byte[] bytes = new byte[whole.remaining()];
        whole.get(bytes);
        return bytes;
    }

    /** As if all members ran this release. */
    Member upgrade() {
        while (machine.upgradeCommand().isPresent()) {
            apply(machine.upgradeCommand().orElseThrow());
            advance(Duration.ZERO);
        }
        return this;
    }

    /** Moves the time, and applies the wakeups that are due or that continue a migration. */
    void advance(Duration time) {
        now = now.plus(time);
        while (machine.nextWakeup().filter(wakeup -> !wakeup.at().isAfter(now)).isPresent()) {
            apply(machine.nextWakeup().orElseThrow().command());
            now = now.plusMillis(10);
        }
    }

    /** Moves the time, but no wakeup comes. */
    void skip(Duration time) {
        now = now.plus(time);
    }

    <R> R submit(Command<R> command) {
        return open(send(Signature.message(command).json()), command);
    }

    /** Returns the outcome. */
    <R> R submit(Command<R> command, String key) {
        return open(
                send(new KeyedCommand(key, JsonMessage.bytesOf(Signature.message(command)))
                        .message()
                        .json()),
                command);
    }

    ServiceMessage send(String json) {
        machine.validate(ServiceMessage.of(json));
        return apply(ServiceMessage.of(json));
    }

    <R> R read(Query<R> query) {
        return open(answer(Signature.message(query)), query);
    }

    private ServiceMessage answer(ServiceMessage query) {
        ServiceMessage onDisk = twin.storedState().view(store).query(query);
        ServiceMessage answer = machine.query(query);
        assertThat(onDisk.json()).isEqualTo(answer.json());
        return answer;
    }

    /** The rows of a table as JSON, with ' for ". */
    String rows(Table<?, ?> table) {
        String answer = answer(ServiceMessage.of("{\"raft-rows\":{\"table\":\"" + table.name() + "\"}}"))
                .json();
        return answer.substring(answer.indexOf("\"rows\":") + 7, answer.length() - 2)
                .replace('"', '\'');
    }

    // The request names the type, and a command without a result gives null.
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"})
    private static <R> R open(ServiceMessage outcome, Object request) {
        return (R) Outcomes.open(outcome, Signature.of(request.getClass()).result());
    }

    ServiceMessage apply(ServiceMessage command) {
        return install(logsWrites ? execute(command).get(0) : command);
    }

    /** The writes of one batch, which are not installed yet. The handlers run on the heap and on disk in turns. */
    List<ServiceMessage> execute(ServiceMessage... commands) {
        LeaderExecution.Batch batch = begin(index % 2 != 0);
        Codec<ServiceMessage> codec = machine.commandCodec();
        List<ServiceMessage> entries = new ArrayList<>();
        for (ServiceMessage command : commands) {
            entries.add(
                    codec.decode(batch.execute(ByteBuffer.wrap(codec.encode(command)), placeAfter(entries.size()))));
        }
        batch.close();
        return entries;
    }

    /** A batch on the heap or on disk. The caller closes it. */
    LeaderExecution.Batch begin(boolean isOnDisk) {
        return isOnDisk
                ? twin.storedState().begin(store.copy())
                : machine.leaderExecution().orElseThrow().begin();
    }

    /** Where the entry will be that follows so many others which are not applied yet. */
    Place placeAfter(int entryCount) {
        return new Place(term, now, index + 1 + entryCount);
    }

    record Place(long term, Instant timestamp, long index) implements LeaderExecution.Context {
        @Override
        public long applyIndex(int byteCount) {
            return index;
        }

        @Override
        public void endBatch() {}

        @Override
        public boolean isTimeUp() {
            return false;
        }
    }

    BuiltIn.Status status() {
        return read(new BuiltIn.GetStatus());
    }

    List<BuiltIn.Failed> failed() {
        return read(new BuiltIn.GetFailed(""));
    }

    /** An entry that the state machine does not see. */
    void skipIndex() {
        index++;
    }

    /** Applies an entry of the log. */
    ServiceMessage install(ServiceMessage command) {
        index++;
        log.add(command);
        int known = changes.size();
        List<String> onDisk = new ArrayList<>();
        ServiceMessage outcome = machine.apply(command, context(changes));
        assertThat(twin.apply(command, context(onDisk)).json()).isEqualTo(outcome.json());
        assertThat(onDisk).isEqualTo(changes.subList(known, changes.size()));
        assertThat(twin.digest()).isEqualTo(machine.digest());
        assertThat(twin.nextWakeup()).isEqualTo(machine.nextWakeup());
        return outcome;
    }

    private ApplyContext<ServiceMessage> context(List<String> emitted) {
        return new ApplyContext<>() {
            @Override
            public long index() {
                return index;
            }

            @Override
            public long term() {
                return term;
            }

            @Override
            public Optional<ClusterId> clusterId() {
                return clusterId;
            }

            @Override
            public Instant timestamp() {
                return now;
            }

            @Override
            public RandomGenerator random() {
                throw new AssertionError("A service seeds its own");
            }

            @Override
            public void emit(ServiceMessage change) {
                emitted.add(change.json().replace('"', '\''));
            }
        };
    }
}
