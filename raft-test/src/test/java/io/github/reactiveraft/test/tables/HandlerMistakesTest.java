package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.ServiceClusters;
import io.github.reactiveraft.test.ServiceTester;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handlers with the mistakes that users make, and handlers that only look like them. */
@SuppressWarnings("ArrayRecordComponent")
class HandlerMistakesTest {

    record Doc(List<String> tags, byte[] bytes) {}

    record Create() implements Command<Void> {}

    record Act(String key) implements Command<Void> {}

    record Today() implements Query<String> {}

    record Next() implements Query<Long> {}

    private static final Logger LOG = LoggerFactory.getLogger(HandlerMistakesTest.class);
    private static final Table<String, Doc> DOCS = Table.of("docs", String.class, Doc.class);
    private static final Table<String, Long> NUMBERS = Table.of("numbers", String.class, Long.class);
    private static final Map<String, Long> PRICES = Map.of("a", 1L);
    private static final Map<String, Long> CACHE = new HashMap<>();

    static final class Counting {
        private long count;

        void act(Act act, Transaction tx) {
            tx.put(NUMBERS, act.key(), ++count);
        }
    }

    static final class Elsewhere {
        static long total;

        private Elsewhere() {}
    }

    static final class AuditLog {
        private final List<String> lines = new ArrayList<>();

        void write(String line) {
            lines.add(Instant.now() + " " + line);
        }
    }

    /** Its controller and its handler share a class, as in a small Spring application. */
    static final class Controller {
        private final Random ids = new Random();
        private final AuditLog audit = new AuditLog();
        private long requestCount;

        Act request() {
            return new Act(Instant.now() + " " + ids.nextInt() + " " + requestCount++);
        }

        void act(Act act, Transaction tx) {
            audit.write(act.key());
            tx.put(NUMBERS, act.key(), tx.now().toEpochMilli() + tx.random().nextInt());
        }
    }

    private static ServiceBuilder service(BiConsumer<Act, Transaction> handler) {
        return Service.named("docs")
                .table(DOCS, NUMBERS)
                .voidCommand(Create.class, (create, tx) -> tx.put(DOCS, "a", new Doc(List.of("x"), new byte[1])))
                .voidCommand(Act.class, handler);
    }

    private static Arguments row(String text, BiConsumer<Act, Transaction> handler) {
        return arguments(text, handler);
    }

    /** The field is behind both kinds of switch, whose instructions vary in length. */
    private static long count(String key) {
        int step = switch (key) {
            case "a", "b", "c" -> 1;
            case "many" -> 2;
            default -> 3;
        };
        Elsewhere.total += step;
        return Elsewhere.total;
    }

    static Stream<Arguments> clocksAndRandomNumbers() {
        Random random = new Random();
        return Stream.of(
                row("a clock", (act, tx) -> tx.put(NUMBERS, "a", System.nanoTime())),
                row(
                        "a random key",
                        (act, tx) -> tx.put(NUMBERS, UUID.randomUUID().toString(), 1L)),
                row("a generator in a field", (act, tx) -> tx.put(NUMBERS, "a", random.nextLong())));
    }

    static Stream<Arguments> state() {
        Set<String> seen = new HashSet<>();
        return Stream.of(
                row("keeps state in a captured variable of type Set", (act, tx) -> seen.add(act.key() + seen.size())),
                row("keeps state in the field HandlerMistakesTest.Counting.count", new Counting()::act),
                row(
                        "keeps state in the static field HandlerMistakesTest.CACHE",
                        (act, tx) -> CACHE.put("a", tx.index())),
                row(
                        "keeps state in the static field HandlerMistakesTest.Elsewhere.total",
                        (act, tx) -> tx.put(NUMBERS, "a", count(act.key()))),
                row(
                        "modifies a stored value: the lists, sets and maps of a row are unmodifiable (HandlerMistakesTest.java:",
                        (act, tx) -> tx.get(DOCS, "a").orElseThrow().tags().add("y")),
                row(
                        "modifies a stored value: it changes a byte[] from docs",
                        (act, tx) -> tx.values(DOCS, Range.all()).forEach(doc -> doc.bytes()[0]++)),
                row(
                        "modifies a stored value: it changes a byte[] from docs",
                        (act, tx) -> tx.put(DOCS, "a", tx.get(DOCS, "a").orElseThrow())
                                .bytes()[0]++));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("state")
    void mistakeIsNamedWithAndWithoutACluster(String mistake, BiConsumer<Act, Transaction> handler) {
        Service service = service(handler).build();
        ServiceTester tester = ServiceTester.of(service);
        tester.submit(new Create());
        var cluster = RaftCluster.simulated(service::machine, spec -> spec.nodes(1));
        ServiceClient client = ServiceClusters.client(cluster, "c1");
        client.submit(new Create()).block();

        assertThatThrownBy(() -> tester.submit(new Act("a")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("The handler of the command Act " + mistake);
        assertThatThrownBy(() -> client.submit(new Act("a")).block())
                .hasMessageContaining("The handler of the command Act " + mistake);
    }

    @Test
    void queryThatNeverUsesItsViewIsFound() {
        Service service = service((act, tx) -> {})
                .query(Next.class, (next, view) -> count("a"))
                .build();
        ServiceClient client = ServiceClusters.client(RaftCluster.simulated(service::machine), "c1");

        assertThatThrownBy(() -> client.read(new Next()).block())
                .hasMessageContaining("The handler of the query Next keeps state in the static field");
    }

    @Test
    void migrationIsChecked() {
        ServiceTester tester = ServiceTester.of(service((act, tx) -> {}).build());
        tester.submit(new Create());
        Service next = service((act, tx) -> {})
                .migration("stamp", DOCS, (row, tx) -> tx.put(NUMBERS, row.key(), count(row.key())))
                .build();

        assertThatThrownBy(() -> tester.upgrade(next))
                .hasMessageContaining("The handler of the migration stamp keeps state in the static field");
    }

    static Stream<Arguments> harmless() {
        return Stream.of(
                row("a controller and an audit log", new Controller()::act),
                row("a logger with a duration", (act, tx) -> {
                    long start = System.nanoTime();
                    tx.put(NUMBERS, "a", Objects.requireNonNull(PRICES.get("a")));
                    LOG.debug("took {}", System.nanoTime() - start);
                }),
                row(
                        "an array that is put back",
                        (act, tx) -> tx.update(DOCS, "a", doc -> {
                            doc.bytes()[0]++;
                            return doc;
                        })));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"harmless", "clocksAndRandomNumbers"})
    void harmlessHandlerPasses(String what, BiConsumer<Act, Transaction> handler) {
        Service service = service(handler)
                .validate(Act.class, act -> count(act.key()))
                .query(Today.class, (today, view) -> "at " + System.nanoTime())
                .build();
        ServiceTester tester = ServiceTester.of(service);
        var cluster = RaftCluster.simulated(service::machine);
        ServiceClient client = ServiceClusters.client(cluster, "c1");
        tester.submit(new Create());
        byte[] before = tester.snapshot();

        tester.submit(new Controller().request());
        client.submit(new Create())
                .then(client.submit(new Act("a")))
                .then(client.read(new Today()))
                .block();
        cluster.awaitConverged().block();
        cluster.check();

        assertThat(tester.snapshot()).as(what).isNotEqualTo(before);
    }

    @Test
    void errorFailsOnlyItsCommandWithAndWithoutACluster() {
        Service service = service((act, tx) -> {
                    tx.put(NUMBERS, "a", 1L);
                    throw new AssertionError("a bug");
                })
                .build();
        ServiceTester tester = ServiceTester.of(service);
        var cluster = RaftCluster.simulated(service::machine);
        ServiceClient client = ServiceClusters.client(cluster, "c1");

        assertThatThrownBy(() -> tester.submit(new Act("a")))
                .isInstanceOf(HandlerException.class)
                .hasCauseInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> client.submit(new Act("a")).block()).isInstanceOf(HandlerException.class);

        tester.submit(new Create());
        client.submit(new Create()).block();
        assertThat(tester.rows(NUMBERS)).isEmpty();
        cluster.check();
    }

    @Test
    void handlerThatThrowsIsNoMistake() {
        ServiceTester tester = ServiceTester.of(service((act, tx) -> {
                    tx.get(DOCS, "a").orElseThrow().bytes()[0]++;
                    throw new UnsupportedOperationException("not yet: " + new Object());
                })
                .build());
        tester.submit(new Create());

        assertThatThrownBy(() -> tester.submit(new Act("a"))).isInstanceOf(HandlerException.class);
    }
}
