package io.github.reactiveraft.test.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Immutables;
import io.github.reactiveraft.tables.JsonCodec;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Sets of records in a state, a result and a row. */
class SortedSetTest {

    private static final List<Turn> IN_ORDER =
            List.of(new Turn(-3, 1), new Turn(1, 2), new Turn(1, 9), new Turn(1, 10), new Turn(2, 1), new Turn(10, 3));

    record Turn(int priority, long id) {}

    record Jobs(@Default("[]") SortedSet<Turn> waiting) {}

    record Add(Turn turn) implements Command<Void> {}

    record Take() implements Command<Turn> {}

    record All() implements Query<SortedSet<Turn>> {}

    record Plain(Set<Turn> waiting, Set<String> names) {}

    record Listed(List<String> names) {}

    record Unsortable(SortedSet<Listed> all) {}

    record Tree(String name, SortedSet<Tree> children) {}

    @StoredAs("Turn")
    record Swapped(long id, int priority) {}

    @StoredAs("Jobs")
    record SwappedJobs(@Default("[]") SortedSet<Swapped> waiting) {}

    private static final RecordMachine SCHEDULER = RecordMachine.of(Jobs.class, new Jobs(Collections.emptySortedSet()))
            .voidCommand(
                    Add.class,
                    (add, context) -> context.update(
                            new Jobs(Immutables.withSorted(context.state().waiting(), add.turn()))))
            .command(Take.class, (take, context) -> {
                Turn first = context.state().waiting().first();
                context.update(new Jobs(Immutables.withoutSorted(context.state().waiting(), first)));
                return first;
            })
            .query(All.class, (all, jobs) -> jobs.waiting())
            .build();

    @Seeds(1)
    void hasTheOrderOfKeysAlsoAfterARestore(RaftClusters clusters) {
        var cluster = clusters.simulated(
                SCHEDULER::machine, spec -> spec.checkSnapshots().snapshots(new SnapshotPolicy(4, Long.MAX_VALUE, 0)));
        RecordClient jobs = RecordClient.of(cluster.client("c1"));
        List.of(3, 5, 1, 0, 4, 2, 3)
                .forEach(i -> jobs.submit(new Add(IN_ORDER.get(i))).block());
        cluster.nodes().forEach(cluster::restart);

        SortedSet<Turn> all = Objects.requireNonNull(jobs.read(new All()).block());

        assertThat(all).containsExactlyElementsOf(IN_ORDER);
        assertThat(all.last()).isEqualTo(new Turn(10, 3));
        assertThat(all.subSet(new Turn(1, 9), new Turn(2, 1))).containsExactly(new Turn(1, 9), new Turn(1, 10));
        assertThat(all.stream().sorted(all.comparator()).toList()).containsExactlyElementsOf(IN_ORDER);
        IN_ORDER.forEach(turn -> assertThat(jobs.submit(new Take()).block()).isEqualTo(turn));
    }

    @Test
    void emptySetTakesRecordsThatAreNotComparable() {
        SortedSet<Turn> turns = Collections.emptySortedSet();

        for (int i : List.of(3, 5, 1, 0, 4, 2)) {
            turns = Immutables.withSorted(turns, IN_ORDER.get(i));
        }

        assertThat(turns).containsExactlyElementsOf(IN_ORDER);
        Codec<Jobs> codec = JsonCodec.of(Jobs.class);
        assertThat(codec.decode(ByteBuffer.wrap(codec.encode(new Jobs(turns)))).waiting())
                .containsExactlyElementsOf(IN_ORDER);
    }

    @Test
    void emptySetLooksUpRecordsThatAreNotComparable() {
        SortedSet<Turn> none = Immutables.emptySorted();

        assertThat(none.contains(IN_ORDER.get(0))).isFalse();
        assertThat(none.subSet(IN_ORDER.get(0), IN_ORDER.get(1))).isEmpty();
        assertThat(Immutables.withSorted(Immutables.withSorted(none, IN_ORDER.get(1)), IN_ORDER.get(0)))
                .containsExactlyElementsOf(IN_ORDER.subList(0, 2));
    }

    enum Urgency {
        URGENT {},
        LOW
    }

    record Reversed(int number) implements Comparable<Reversed> {

        @Override
        public int compareTo(Reversed other) {
            return Integer.compare(other.number, number);
        }
    }

    @Test
    void copyHasTheStoredOrderWhateverOrderTheSetHad() {
        SortedSet<Urgency> urgent = Immutables.withSorted(Collections.emptySortedSet(), Urgency.URGENT);
        assertThat(Immutables.withSorted(urgent, Urgency.LOW)).containsExactly(Urgency.LOW, Urgency.URGENT);

        SortedSet<Reversed> own = new TreeSet<>(List.of(new Reversed(1), new Reversed(3)));
        assertThat(Immutables.withSorted(own, new Reversed(2)))
                .containsExactly(new Reversed(1), new Reversed(2), new Reversed(3));
        assertThat(Immutables.withoutSorted(own, new Reversed(2))).containsExactly(new Reversed(1), new Reversed(3));
    }

    record Prices(SortedSet<BigDecimal> all) {}

    record Square(BigDecimal number) implements Command<Integer> {}

    @Seeds(1)
    void elementThatCannotBeStoredRejectsItsCommand(RaftClusters clusters) {
        RecordMachine squares = RecordMachine.of(Prices.class, new Prices(Collections.emptySortedSet()))
                .command(Square.class, (square, context) -> {
                    BigDecimal price = square.number().pow(2);
                    SortedSet<BigDecimal> all =
                            Immutables.withSorted(context.state().all(), price);
                    context.update(new Prices(Immutables.withSorted(all, price.negate())));
                    return context.state().all().size();
                })
                .build();
        RecordClient prices =
                RecordClient.of(clusters.simulated(squares::machine).client("c1"));

        for (int n = 1; n <= 2; n++) {
            assertThatThrownBy(() ->
                            prices.submit(new Square(new BigDecimal("1e-700"))).block())
                    .isInstanceOf(RaftException.Rejected.class);
            assertThat(prices.submit(new Square(BigDecimal.valueOf(n))).block()).isEqualTo(2 * n);
        }
    }

    record Tagged<T>(T tag) {}

    record Tags(SortedSet<Tagged<String>> all) {}

    @Test
    void genericRecordsNeedAStoredSet() {
        SortedSet<Tagged<String>> one = Immutables.withSorted(Collections.emptySortedSet(), new Tagged<>("b"));
        assertThatThrownBy(() -> Immutables.withSorted(one, new Tagged<>("a")))
                .hasMessageContaining("Add to the set that the state has");

        Codec<Tags> codec = JsonCodec.of(Tags.class);
        Tags stored = codec.decode(ByteBuffer.wrap(codec.encode(new Tags(one))));
        assertThat(Immutables.withSorted(stored.all(), new Tagged<>("a")))
                .containsExactly(new Tagged<>("a"), new Tagged<>("b"));
    }

    @Test
    void plainCopyOfASortedSetIgnoresItsComparator() {
        SortedSet<String> names = new TreeSet<>(Comparator.comparingInt(String::length));
        names.add("bb");

        assertThat(List.copyOf(Immutables.with(names, "cc"))).containsExactly("bb", "cc");
        assertThat(List.copyOf(Immutables.with(names, "a"))).containsExactly("bb", "a");
        assertThat(List.copyOf(Immutables.without(names, "zz"))).containsExactly("bb");
    }

    @Test
    void recordsThatCannotBeKeysAreRefused() {
        assertThatThrownBy(() -> RecordMachine.of(Unsortable.class, new Unsortable(Collections.emptySortedSet())))
                .hasMessageContaining("Listed.names cannot be sorted");
        assertThatThrownBy(() -> RecordMachine.of(Tree.class, new Tree("", Collections.emptySortedSet())))
                .hasMessageContaining("Tree cannot be sorted");
    }

    @Test
    void releaseCannotChangeTheOrderOfTheFields() {
        AtomicReference<RecordMachine> release =
                new AtomicReference<>(RecordMachine.of(Jobs.class, new Jobs(Collections.emptySortedSet()))
                        .build());

        assertThatThrownBy(() -> {
                    try (var cluster = RaftCluster.simulated(
                            () -> Objects.requireNonNull(release.get()).machine())) {
                        cluster.advance(Duration.ofSeconds(5));
                        release.set(RecordMachine.of(SwappedJobs.class, new SwappedJobs(Collections.emptySortedSet()))
                                .build());
                        cluster.restart(cluster.node(1));
                        cluster.advance(Duration.ofSeconds(5));
                    }
                })
                .hasMessageContaining("Jobs.waiting is SortedSet<Turn(int priority, long id)> in the cluster");
    }

    @Test
    void plainSetOfRecordsIsAWarning() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.github.reactiveraft.tables.internal.records");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Level level = logger.getLevel();
        logger.setLevel(Level.WARN);
        logger.addAppender(logged);
        try {
            RecordMachine.of(Plain.class, new Plain(Set.of(), Set.of())).build();
        } finally {
            logger.detachAppender(logged);
            logger.setLevel(level);
        }

        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(message -> message.contains(Plain.class.getName()))
                .singleElement()
                .asString()
                .contains("Set<Turn>", "SortedSet");
    }
}
