package io.github.reactiveraft.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** One replica of a {@link RecordMachine}, without a node. */
@SuppressWarnings("SameNameButDifferent") // Releases are matched by the names of their records.
class RecordStateTest {

    private static final AtomicInteger READ_COUNT = new AtomicInteger();

    record Change() implements Command<Void> {}

    record Show() implements Query<String> {}

    record Bag(Map<String, List<Long>> lists, Set<String> tags) {}

    record Chain(Optional<Chain> next) {}

    record Counted(long value) {
        @Override
        public long value() {
            READ_COUNT.incrementAndGet();
            return value;
        }
    }

    record Many(Map<Long, Counted> all) {}

    static final class Old {
        enum Colour {
            RED
        }

        record State(long price, Colour colour, double rate) {}

        record Paint(long price) implements Command<Void> {}

        static final RecordMachine RELEASE = RecordMachine.of(State.class, new State(1, Colour.RED, 0.1))
                .voidCommand(Paint.class, (paint, context) -> {})
                .build();

        private Old() {}
    }

    static final class Next {
        enum Colour {
            RED,
            BLUE
        }

        enum Tier {
            BASIC
        }

        record State(
                long price,
                Colour colour,
                double rate,
                @Default("7") int size,
                @Default("BASIC") Tier tier) {}

        record Paint(long price, @Default("0") int coats) implements Command<Void> {}

        static final RecordMachine RELEASE = RecordMachine.of(State.class, new State(2, Colour.BLUE, 0, 0, Tier.BASIC))
                .voidCommand(
                        Paint.class, (paint, context) -> context.update(new State(1, Colour.BLUE, 0.1, 7, Tier.BASIC)))
                .wakeup(state -> Optional.of(Instant.EPOCH), new Paint(0, 3))
                .build();

        private Next() {}
    }

    /** A replica that has applied the first command of a new cluster. */
    private static final class Replica implements ApplyContext<ServiceMessage> {
        final StateMachine<Command<?>, Query<?>, ServiceMessage> machine;

        Replica(RecordMachine release) {
            machine = release.machine();
            apply(machine.nextWakeup().orElseThrow().command());
        }

        Replica(RecordMachine release, String snapshot) {
            machine = release.machine();
            machine.restore(Flux.just(UTF_8.encode(snapshot))).block();
        }

        String apply(Command<?> command) {
            Codec<Command<?>> codec = machine.commandCodec();
            return machine.apply(codec.decode(ByteBuffer.wrap(codec.encode(command))), this)
                    .json();
        }

        Command<?> decode(String json) {
            return machine.commandCodec().decode(UTF_8.encode(json));
        }

        String snapshot() {
            ByteBuffer bytes = Chunks.join(Flux.from(machine.snapshot())).block();
            return UTF_8.decode(Objects.requireNonNull(bytes)).toString();
        }

        @Override
        public long index() {
            return 1;
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public Instant timestamp() {
            return Instant.EPOCH;
        }

        @Override
        public RandomGenerator random() {
            return new SplittableRandom(1);
        }

        @Override
        public void emit(ServiceMessage change) {
            throw new AssertionError("No handler here emits " + change);
        }
    }

    private static <S> RecordMachine changing(Class<S> type, S initial, UnaryOperator<S> change) {
        return RecordMachine.of(type, initial)
                .voidCommand(Change.class, (command, context) -> context.update(change.apply(context.state())))
                .query(Show.class, (show, state) -> state.toString())
                .build();
    }

    @Test
    void builtStateHasTheOrderOfARestoredOne() {
        Map<String, List<Long>> lists = new LinkedHashMap<>();
        List<Long> kept = new ArrayList<>(List.of(2L, 1L));
        lists.put("z", kept);
        lists.put("a", List.of());
        RecordMachine release = changing(
                Bag.class, new Bag(Map.of(), Set.of()), bag -> new Bag(lists, new LinkedHashSet<>(List.of("y", "b"))));
        Replica built = new Replica(release);

        built.apply(new Change());
        kept.add(3L);

        assertThat(built.machine.query(new Show()).json())
                .isEqualTo("{\"result\":\"Bag[lists={a=[], z=[2, 1]}, tags=[b, y]]\"}")
                .isEqualTo(new Replica(release, built.snapshot())
                        .machine
                        .query(new Show())
                        .json());
    }

    @Test
    void changingAMapInPlaceFailsBeforeAnyRestore() {
        Replica replica = new Replica(changing(Bag.class, new Bag(new LinkedHashMap<>(), Set.of()), bag -> {
            bag.lists().put("a", List.of());
            return bag;
        }));

        assertThatThrownBy(() -> replica.apply(new Change())).hasMessageContaining("Immutables.with");
    }

    @Test
    void changingOneKeyLooksAtNoOther() {
        Replica replica = new Replica(changing(
                Many.class,
                new Many(Map.of()),
                many -> new Many(Immutables.with(many.all(), (long) many.all().size(), new Counted(1)))));
        for (int i = 0; i < 1_000; i++) {
            replica.apply(new Change());
        }
        READ_COUNT.set(0);

        replica.apply(new Change());

        assertThat(READ_COUNT).hasValue(1);
    }

    @Test
    void stateThatGrowsTooDeepIsRejectedAndStaysRestorable() {
        RecordMachine release =
                changing(Chain.class, new Chain(Optional.empty()), last -> new Chain(Optional.of(last)));
        Replica replica = new Replica(release);
        for (int i = 1; i < 64; i++) {
            assertThat(replica.apply(new Change())).isEqualTo("{\"result\":null}");
        }

        assertThat(replica.apply(new Change())).startsWith("{\"rejected\":\"Chain.next.next");
        assertThat(new Replica(release, replica.snapshot()).machine.digest()).isEqualTo(replica.machine.digest());
    }

    @Test
    void keysThatAreEqualButHaveDifferentTextsStayRestorable() {
        record Links(Map<URI, Long> counts, Set<URI> all, Set<byte[]> keys) {}
        URI lower = URI.create("urn:x:a%2fb");
        URI upper = URI.create("urn:x:a%2Fb");
        RecordMachine release = changing(
                Links.class,
                new Links(Map.of(lower, 1L), Set.of(lower), Set.of(new byte[] {1}, new byte[] {2})),
                links -> new Links(
                        Immutables.with(links.counts(), upper, 2L),
                        Immutables.with(links.all(), upper),
                        Immutables.without(links.keys(), new byte[] {1})));
        Replica replica = new Replica(release);

        replica.apply(new Change());

        assertThat(new Replica(release, replica.snapshot()).snapshot())
                .isEqualTo(replica.snapshot())
                .contains("{\"urn:x:a%2Fb\":2,\"urn:x:a%2fb\":1}", "\"keys\":[\"Ag==\"]");
    }

    @Test
    void onlyALimitRejectsACommandAndAMistakeThrows() {
        record Rate(double value) {}
        record Echo() implements Command<List<String>> {}
        record Refuse() implements Command<Void> {}
        Replica replica = new Replica(RecordMachine.of(Rate.class, new Rate(1))
                .voidCommand(Change.class, (change, context) -> context.update(new Rate(Double.NaN)))
                .voidCommand(Refuse.class, (refuse, context) -> {
                    throw new Refusal(new Rate(Double.NaN));
                })
                .command(Echo.class, (echo, context) -> Collections.nCopies(1, null))
                .build());

        assertThat(replica.apply(new Change())).startsWith("{\"rejected\":\"Rate.value cannot be stored");
        assertThat(replica.apply(new Refuse())).startsWith("{\"rejected\":\"Rate.value cannot be stored");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> replica.apply(new Echo()))
                .withMessageContaining("the value is null");
    }

    @Test
    void laterReleaseKeepsTheSnapshotAndTheDigestUntilTheSwitch() {
        Replica old = new Replica(Old.RELEASE);
        Replica next = new Replica(Next.RELEASE, old.snapshot());

        assertThat(next.snapshot())
                .isEqualTo(old.snapshot())
                .isEqualTo("{\"in-force\":{\"schema\":{\"Colour\":\"enum\",\"Colour.RED\":\"constant\","
                        + "\"Paint\":\"record\",\"Paint.price\":\"long\",\"State\":\"record\","
                        + "\"State.colour\":\"Colour\",\"State.price\":\"long\",\"State.rate\":\"double\","
                        + "\"command Paint\":\"Void\",\"the state\":\"State\"}},"
                        + "\"state\":{\"colour\":\"RED\",\"price\":1,\"rate\":\"0x1.999999999999ap-4\"}}");
        assertThat(next.machine.digest()).isEqualTo(old.machine.digest()).isNotZero();
    }

    @Test
    void nothingIsLoggedThatAnOlderMemberCannotRead() {
        Replica old = new Replica(Old.RELEASE);
        Replica next = new Replica(Next.RELEASE, old.snapshot());
        String withCoats = "{\"Paint\":{\"price\":1,\"coats\":2}}";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> old.decode(withCoats))
                .withMessageContaining("there is no field 'coats'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> next.decode("{\"Paint\":{\"coats\":0,\"price\":1}}"))
                .withMessageContaining("Paint.coats: leave the field out");
        assertThatThrownBy(() -> next.machine.validate(next.decode(withCoats)))
                .isInstanceOf(RaftException.NewerVersion.class)
                .hasMessageContaining("Paint.coats");
        next.machine.validate(next.decode("{ \"Paint\": {\"price\": 1} }"));
        assertThat(next.machine
                        .commandCodec()
                        .encode(next.machine.nextWakeup().orElseThrow().command()))
                .asString(UTF_8)
                .isEqualTo("{\"Paint\":{\"price\":0}}");
    }

    @Test
    void clientsCannotChangeTheSchema() {
        Replica replica = new Replica(Old.RELEASE);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> replica.machine.validate(replica.decode("{\"raft-Upgrade\":{\"schema\":{}}}")));
    }

    @Test
    void newConstantBeforeTheSwitchNamesTheRemedy() {
        Replica next = new Replica(Next.RELEASE, new Replica(Old.RELEASE).snapshot());

        assertThatThrownBy(() -> next.apply(new Next.Paint(1, 0))).hasMessageContainingAll("Colour.BLUE", "isEnabled");

        next.apply(next.machine.upgradeCommand().orElseThrow());
        assertThat(next.apply(new Next.Paint(1, 0))).isEqualTo("{\"result\":null}");
        assertThat(next.machine.upgradeCommand()).isEmpty();
    }

    @Test
    void releaseThatDoesNotFitNamesEachConflict() {
        record State(
                int price,
                String owner,
                @Default("1") double rate,
                @Default("8") int size) {}
        RecordMachine other =
                RecordMachine.of(State.class, new State(0, "", 0, 0)).build();
        String snapshot = new Replica(Next.RELEASE).snapshot();

        assertThatThrownBy(() -> new Replica(Old.RELEASE, snapshot))
                .hasMessageContainingAll("State.size is missing here", "Colour.BLUE is missing here");
        assertThatThrownBy(() -> new Replica(other, snapshot))
                .hasMessageContainingAll(
                        "State.price is long in the cluster, but int here",
                        "State.size default is 7 in the cluster, but 8 here",
                        "State.owner is new",
                        "State.rate is required in the cluster, but optional here",
                        "command Paint is missing here");
    }

    @Test
    void jsonCodecReadsOldBytesAndRefusesUnknownFields() {
        byte[] old = JsonCodec.of(Old.Paint.class).encode(new Old.Paint(5));
        Codec<Next.Paint> next = JsonCodec.of(Next.Paint.class);

        assertThat(next.decode(ByteBuffer.wrap(old))).isEqualTo(new Next.Paint(5, 0));
        assertThat(next.encode(new Next.Paint(5, 0))).isEqualTo(old);
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> JsonCodec.of(Old.Paint.class).decode(ByteBuffer.wrap(next.encode(new Next.Paint(5, 1)))))
                .withMessageContaining("coats");
    }
}
