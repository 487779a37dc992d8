package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** Clusters of one member on real sockets: a service, the recipes, and a state machine that accepts any text. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ServiceCommandsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    record Key(String show, int seat) {}

    record Seat(String customer) {}

    record Taken(String by) {}

    record Opened(String show) {}

    record Hold(String show, int seat, String customer) implements Command<Seat> {}

    record Open(String show, int seats) implements Command<Void> {}

    record Crash() implements Command<Void> {}

    record Close(String why) implements Command<Void> {}

    record Huge() implements Command<String> {}

    record Numbers(long whole, BigDecimal exact, double rough) implements Query<Numbers> {}

    private static final Table<Key, Seat> SEATS = Table.of("seats", Key.class, Seat.class);
    private static final Table<Integer, String> PLACES = Table.of("places", Integer.class, String.class);

    private static final Service SERVICE = Service.named("seats")
            .table(SEATS)
            .table(PLACES)
            .refusal(Taken.class)
            .consumer(DurableConsumer.of("mailer", Opened.class))
            .command(Hold.class, (hold, tx) -> {
                Key key = new Key(hold.show(), hold.seat());
                tx.get(SEATS, key).ifPresent(seat -> {
                    throw new Refusal(new Taken(seat.customer()));
                });
                return tx.put(SEATS, key, new Seat(hold.customer()));
            })
            .voidCommand(Open.class, (open, tx) -> {
                IntStream.range(0, open.seats()).forEach(place -> tx.put(PLACES, place, open.show()));
                tx.emit(new Opened(open.show()));
            })
            .voidCommand(Crash.class, (crash, tx) -> {
                throw new ArithmeticException("a bug");
            })
            .voidCommand(Close.class, (close, tx) -> {
                throw new Refusal(close.why());
            })
            .command(Huge.class, (huge, tx) -> "x".repeat(5 << 20))
            .query(Numbers.class, (numbers, view) -> numbers)
            .build();

    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, RaftNode<?, ?, ?>> nodes = new HashMap<>();

    @BeforeAll
    void start() {
        ServiceClient.of(start("seats", SERVICE.machine()))
                .submit(new Open("hamlet", 2_100))
                .block(LIMIT);
        start("recipes", new RecipeMachine());
        start("echo", new Echo()).submit("first").block(LIMIT);
    }

    private <C, Q, R> RaftNode<C, Q, R> start(String cluster, StateMachine<C, Q, R> machine) {
        return start(cluster, machine, server -> server.storage(new MemoryStorage()));
    }

    private <C, Q, R> RaftNode<C, Q, R> start(
            String cluster, StateMachine<C, Q, R> machine, UnaryOperator<RaftServer<C, Q, R>> storage) {
        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        RaftNode<C, Q, R> node = Objects.requireNonNull(storage.apply(RaftServer.of(
                        machine,
                        RaftSettings.of(s -> s.cluster(cluster)
                                .node("n1")
                                .members("n1")
                                .limits(RaftLimits.defaults().withEntryBytes(4 << 20)))))
                .transport(RSocketRaftTransport.listening(address))
                .warmUp(false)
                .start()
                .block(LIMIT));
        addresses.put(cluster, address);
        nodes.put(cluster, node);
        return node;
    }

    @AfterAll
    void stop() {
        Flux.fromIterable(nodes.values()).flatMap(RaftNode::close).blockLast(LIMIT);
    }

    /** The line has single quotes for double ones, and no spaces in its arguments. */
    private Run at(String cluster, byte[] input, String line) {
        return Run.of(
                Map.of("RAFT_CLUSTER", cluster, "RAFT_SEEDS", Objects.requireNonNull(addresses.get(cluster))),
                input,
                quoted(line).split(" "));
    }

    private Run raft(String line) {
        return at("seats", new byte[0], line);
    }

    private static String quoted(String text) {
        return text.replace('\'', '"');
    }

    private long lastApplied(String cluster) {
        return Objects.requireNonNull(nodes.get(cluster)).status().lastApplied();
    }

    @Test
    void eachOutcomeHasItsExitCode() {
        String hold = "call Hold {'show':'lear','seat':1,'customer':'ann'}";

        assertThat(raft(hold).done()).isEqualToIgnoringNewLines(quoted("{'customer':'ann'}"));
        assertThat(raft(hold).failed(1)).isEqualToIgnoringNewLines(quoted("Refused: Taken {'by':'ann'}"));
        assertThat(raft(hold + " --json").out())
                .startsWith(quoted("{'error':'Refusal',"))
                .contains(quoted("'type':'Taken','reason':{'by':'ann'}}"));
        assertThat(raft("call Hold {'show':'lear','seat':1}").failed(5))
                .contains("Hold.customer: the field is missing");
        assertThat(raft("call Numbers").failed(5)).contains("Numbers.whole: the field is missing");
        assertThat(raft("call hold").failed(5)).contains("only [Close, Crash, Hold, Huge, Open, Numbers]");
        assertThat(raft("call Crash").failed(6)).contains("ArithmeticException", "has changed nothing");
        assertThat(raft("call Huge").failed(7)).contains("may have run");
        assertThat(raft("call Crash --timeout 0 --seeds 127.0.0.1:"
                                + FreePorts.find(1).get(0))
                        .failed(3))
                .doesNotContain("may have run");
    }

    @Test
    void queryStaysOutOfTheLogAndItsNumbersAreExact() {
        String numbers = quoted("{'exact':0.12345678901234567890123456789000,'rough':1.0E10,'whole':9007199254740993}");
        long before = lastApplied("seats");

        assertThat(raft("call Numbers " + numbers).done()).isEqualToIgnoringNewLines(numbers);
        assertThat(raft("call Numbers --json " + numbers).done()).isEqualToIgnoringNewLines(numbers);
        assertThat(lastApplied("seats")).isEqualTo(before);
    }

    @Test
    void fieldsComeFromFilesAsWindowsSavesThem(@TempDir Path directory) throws IOException {
        String text = quoted("{\r\n\t'why': 'fermé'\r\n}\r\n");
        List<byte[]> saved = Stream.of(UTF_8, UTF_16LE, UTF_16BE)
                .flatMap(charset -> Stream.of(text.getBytes(charset), ("\uFEFF" + text).getBytes(charset)))
                .toList();
        Path file = Files.write(directory.resolve("close.json"), saved.get(3));

        assertThat(saved)
                .allSatisfy(
                        bytes -> assertThat(at("seats", bytes, "call Close -").failed(1))
                                .isEqualToIgnoringNewLines("Refused: fermé"));
        assertThat(raft("call Close --file " + file).failed(1)).contains("fermé");
        assertThat(at("seats", text.getBytes(ISO_8859_1), "call Close -").failed(2))
                .contains("not valid UTF-8 at byte 17");
    }

    @Test
    void wrongInputIsExplained() {
        assertThat(raft("call Hold {show:lear}").failed(2)).contains("line 1, column 2", "shell removes quotes");
        assertThat(raft("call Hold @hold.json").failed(2)).contains("use --file");
        assertThat(raft("call Hold {'show':").failed(2)).contains("malformed");
        assertThat(raft("call Crash {}{}").failed(2)).contains("More text follows");
        assertThat(raft("call Crash -").failed(2)).contains("must be an object");
        assertThat(raft("call Crash --file absent.json").failed(2)).contains("There is no file absent.json");
        assertThat(raft("call Crash {} --file absent.json").failed(2)).contains("not both");
        assertThat(raft("table ls seat").failed(1)).contains("no table 'seat', only [places, seats]");
        assertThat(raft("table ls seats lear one").failed(1)).contains("'one' is not a valid int");
        assertThat(raft("table ls seats --limit 0").failed(2)).contains("1 or more");
        assertThat(raft("table ls --limit 1").failed(2)).contains("need the name of a table");
    }

    @Test
    void rowsAreListedInPagesAndCanBeContinued() {
        List<String> all = IntStream.range(0, 2_100)
                .mapToObj(place -> place + " \"hamlet\"")
                .toList();

        Run first = raft("table ls places --limit 1001");
        Run rest = raft(
                "table ls places " + first.err().replaceFirst(".* with ", "").strip());

        assertThat(first.done().lines()).isEqualTo(all.subList(0, 1_001));
        assertThat(rest.done().lines()).isEqualTo(all.subList(1_001, 2_100));
        assertThat(rest.err()).isEmpty();
        assertThat(raft("table ls").done()).containsPattern("places +2100 ");
    }

    @Test
    void prefixSelectsRowsWhoseTextCannotSteerTheTerminal() {
        String hostile = "\\u001B[2J\\u009B\\u202E";
        Run held = raft("call Hold {'show':'@home','seat':7,'customer':'" + hostile + "'}");
        raft("call Hold {'show':'@homer','seat':7,'customer':'bob'}").done();
        String key = quoted("{'seat':7,'show':'@home'}");
        String value = quoted("{'customer':'" + hostile + "'}");

        assertThat(held.done().lines()).containsExactly(value);
        assertThat(raft("table ls seats @home").done().lines()).containsExactly(key + " " + value);
        assertThat(raft("table ls seats @home 7 --json").done().lines())
                .containsExactly("{\"key\":" + key + ",\"value\":" + value + "}");
        assertThat(raft("table ls seats --prefix ['@home',8]").err()).contains("has no rows whose first parts");
        assertThat(raft("call Close {'why':'" + hostile + "'}").failed(1).lines())
                .containsExactly("Refused: " + hostile);
    }

    @Test
    void statusShowsQuotaBacklogAndSchema() {
        String from = raft("service --json").field("handlersMayChangeFrom");

        assertThat(raft("service").done().lines())
                .anyMatch(line -> line.matches("Uses +27.\\.. KiB for table places"))
                .startsWith(
                        "Service   seats",
                        "Revision  1",
                        "Commands  Close, Crash, Hold, Huge, Open",
                        "Queries   Numbers",
                        "Quota     0.3 MiB of 256.0 MiB",
                        "Timers    0",
                        "Consumer  mailer: 1 waiting",
                        "Failed    0",
                        "Handlers  may change from index " + from,
                        "Pending   nothing");
        assertThat(raft("service --schema").done()).containsPattern("Hold.seat +int");
        assertThat(raft("service --json").done()).contains(quoted("'consumers':{'mailer':1}"));
    }

    @Test
    void heldUpgradeIsShownAndItsCommandIsRejected(@TempDir Path directory) {
        Service first = Service.named("shop")
                .voidCommand(Close.class, (close, tx) -> {})
                .build();
        Service second = Service.named("shop")
                .voidCommand(Close.class, (close, tx) -> {})
                .voidCommand(Crash.class, (crash, tx) -> {})
                .table(PLACES)
                .holdUpgrade(true)
                .build();
        var node = start("shop", first.machine(), server -> server.directory(directory));
        ServiceClient.of(node).submit(new Close("upgrade")).then(node.close()).block(LIMIT);

        node = start("shop", second.machine(), server -> server.directory(directory));
        try {
            assertThat(at("shop", new byte[0], "service").done().lines())
                    .contains("Commands  Close", "Pending   add command Crash", "Pending   add table places");
            assertThat(at("shop", new byte[0], "table ls").done()).containsPattern("places +0 +pending");
            assertThat(at("shop", new byte[0], "call Crash").failed(5)).contains("when all members are upgraded");
        } finally {
            node.close().block(LIMIT);
        }
    }

    @Test
    void commandWithAKeyRunsOnce() {
        String hold = "call Hold {'show':'once','seat':1,'customer':'ann'} --idempotency-key ";

        assertThat(raft(hold + "k1").done()).isEqualTo(raft(hold + "k1").done()).contains("ann");
        assertThat(raft(hold + "k2").failed(1)).contains("Taken");
        assertThat(raft(hold.replace("ann", "bob") + "k1").failed(1)).contains("raft-KeyReused");
        assertThat(raft(hold + "k".repeat(256)).failed(5)).contains("1 to 255 characters");
        assertThat(raft("call Numbers --idempotency-key k1").failed(2)).contains("is a query");
    }

    @Test
    void unavailableCommandIsSentAgainUntilTheTimeout() {
        AtomicInteger busyCount = new AtomicInteger(2);
        var machine = SERVICE.machine();
        InvocationHandler busyAtFirst = (proxy, method, arguments) -> {
            Object answer = method.invoke(machine, arguments);
            return answer instanceof ServiceMessage outcome
                            && outcome.json().contains("ArithmeticException")
                            && busyCount.getAndDecrement() > 0
                    ? ServiceMessage.of(quoted("{'unavailable':'migrating'}"))
                    : answer;
        };
        @SuppressWarnings("unchecked") // It passes everything on to such a machine.
        var wrapped = (StateMachine<ServiceMessage, ServiceMessage, ServiceMessage>)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {StateMachine.class}, busyAtFirst);
        start("busy", wrapped);

        assertThat(at("busy", new byte[0], "call Crash").failed(6)).contains("ArithmeticException");
        assertThat(busyCount).hasValue(-1);

        busyCount.set(100);
        assertThat(at("busy", new byte[0], "call Crash --timeout 1s").failed(3)).contains("migrating");
        assertThat(busyCount).hasValue(94);
    }

    @Test
    void noCommandGoesToTheWrongKindOfCluster() {
        List<Long> before = List.of(lastApplied("echo"), lastApplied("seats"));

        for (String line : List.of("call Crash", "table ls", "service")) {
            assertThat(at("echo", new byte[0], line).failed(2)).contains("does not run a service");
            assertThat(at("recipes", new byte[0], line).failed(2)).contains("does not run a service");
        }
        for (String line : List.of("put map key value", "ls", "lock name true", "watch map")) {
            assertThat(raft(line).failed(2)).contains("does not serve the recipes");
        }

        assertThat(List.of(lastApplied("echo"), lastApplied("seats"))).isEqualTo(before);
    }

    @Test
    void wrongNameOfTheClusterIsNotTakenForAnotherKind() {
        assertThat(raft("call Crash --cluster recipes").failed(2)).contains("the cluster named seats");
    }
}
