package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatObject;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Each test brings a host into a state, does what the command line advises, and expects that the problem ends. */
@Tag("slow")
@Timeout(180)
class CommandAdviceTest extends HostFixture {

    record Fill(int key) implements Command<Void> {}

    record Plan() implements Command<Void> {}

    record Crash() implements Command<Void> {}

    private static final Table<Integer, String> ROWS = Table.of("rows", Integer.class, String.class);

    private volatile boolean hasBug = true;
    private volatile long quota = 1 << 20;
    private volatile HeapBudget budget = HeapBudget.UNLIMITED;

    /** Appends each command to its state. An empty one clears it. */
    private static final class Text extends SimpleStateMachine<String, String, String, String> {
        Text() {
            super("", Codec.utf8(), new Echo());
        }

        @Override
        public String apply(String command, ApplyContext<String> context) {
            update(command.isEmpty() ? "" : state() + command);
            return "";
        }

        @Override
        public String query(String query) {
            return state();
        }
    }

    /** The test says how much of the heap it takes, and its figures are named like those of a service. */
    private final class Lookalike extends ForwardingStateMachine<String, String, String> {
        Lookalike() {
            super(new Echo());
        }

        @Override
        public void drawOn(HeapBudget given) {
            budget = given;
            given.resize(0);
        }

        @Override
        public Map<String, Long> figures() {
            return Map.of("failed", 1L, "bytes timers", 1L, "paused", 1L);
        }
    }

    /** As an application does that measures or logs the execution. */
    private StateMachine<?, ?, ?> wrappedJobs() {
        return new ForwardingStateMachine<>(jobs().machine()) {
            @Override
            public Optional<LeaderExecution> leaderExecution() {
                return super.leaderExecution().map(inner -> (LeaderExecution) Proxy.newProxyInstance(
                        LeaderExecution.class.getClassLoader(),
                        new Class<?>[] {LeaderExecution.class},
                        (proxy, method, arguments) -> method.invoke(inner, arguments)));
            }
        };
    }

    private Service jobs() {
        return Service.named("jobs")
                .table(ROWS)
                .quota(quota)
                .voidCommand(Fill.class, (fill, tx) -> tx.put(ROWS, fill.key(), "x".repeat(5_000)))
                .voidCommand(Plan.class, (plan, tx) -> tx.schedule("t", Duration.ZERO, new Crash()))
                .voidCommand(Crash.class, (crash, tx) -> {
                    if (hasBug) {
                        throw new ArithmeticException("a bug");
                    }
                })
                .build();
    }

    @BeforeEach
    void startOneHost() {
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("jobs", group -> jobs().machine())
                .kind("wrapped", group -> wrappedJobs())
                .kind("text", group -> new Text())
                .kind("unsaved", group -> new ForwardingStateMachine<>(new Text()) {
                    @Override
                    public Publisher<ByteBuffer> snapshot() {
                        return hasBug ? Flux.error(new IOException("no copy")) : super.snapshot();
                    }
                })
                .kind("lookalike", group -> new Lookalike());
        initialCount = 1;
        startUntilReady();
    }

    private void create(String group, String kind) {
        raft("groups create " + group + " --replicas 1 --kind " + kind).done();
    }

    private void restart() {
        stop(1);
        startUntilReady();
    }

    private void startUntilReady() {
        start(1);
        until(now -> first().health().isReady()
                && now.hosts().values().stream().noneMatch(host -> host.kinds().isEmpty()));
    }

    /** As code and text, without the warnings that the machine of the test may cause. */
    private List<String> problems() {
        return JsonMapper.shared()
                .readTree(raft("status --json").out())
                .get("problemDetails")
                .valueStream()
                .map(one -> one.get("code").asString() + " " + one.get("text").asString())
                .filter(line -> !line.startsWith("STALLED_LATELY") && !line.startsWith("DISK_LOW"))
                .toList();
    }

    private void await(Predicate<List<String>> condition) {
        List<String> last = Flux.interval(Duration.ofMillis(300), Schedulers.boundedElastic())
                .onBackpressureDrop()
                .concatMap(tick -> Mono.fromSupplier(this::problems), 0)
                .takeUntil(condition)
                .take(Duration.ofSeconds(15))
                .blockLast();
        assertThatObject(last).matches(condition);
    }

    private void awaitAdvice(String code, String advice) {
        await(lines -> lines.stream().anyMatch(line -> line.startsWith(code + " ") && line.contains(advice)));
    }

    @Test
    void failedSnapshotEndsWithItsCommandAndEachFormOfTheStatusHasItsDetails() {
        create("a", "unsaved");
        raft("snapshot --group a").failed(1);
        awaitAdvice("TASK_FAILING", "'raft snapshot --group a --node h1'");
        JsonNode status = JsonMapper.shared().readTree(raft("status --json").out());
        assertThat(status.get("problems").valueStream())
                .as("scripts read texts here on hosts without a main group")
                .singleElement()
                .matches(JsonNode::isString);
        for (String form : List.of("", " --wide", " --group a")) {
            assertThat(JsonMapper.shared()
                            .readTree(raft("status --json" + form).out())
                            .get("problemDetails")
                            .valueStream())
                    .anyMatch(problem -> problem.get("code").asString().equals("TASK_FAILING"));
        }

        hasBug = false;
        raft("snapshot --group a --node h1").done();
        raft("snapshot --group " + HostAdmin.CATALOG_GROUP + " --node h1").done();

        await(List::isEmpty);
    }

    @Test
    void quotaWarnsAndIsRaisedByARestartThatTheStatusAllows() {
        create("jobs", "jobs");
        ServiceClient client = jobs().client(first());
        Flux.range(0, 180).concatMap(key -> client.submit(new Fill(key))).blockLast(LIMIT);
        awaitAdvice("QUOTA_LOW", "raise the quota");
        assertThat(raft("status --json").done())
                .as("a deploy script waits for this")
                .contains("\"problems\":[]");
        assertThat(raft("diagnose").done()).startsWith("There are warnings");
        StepVerifier.create(Flux.range(180, 100).concatMap(key -> client.submit(new Fill(key))))
                .expectError(Refusal.class)
                .verify(LIMIT);
        awaitAdvice("QUOTA_FULL", "raise the quota");
        raft("status").done();

        quota *= 4;
        restart();

        await(List::isEmpty);
    }

    @Test
    void fullMemoryBudgetFailsTheDiagnosisButNotTheStatus() {
        create("main", "lookalike");
        long room = budget.room();
        budget.resize(room / 10 * 9);
        awaitAdvice("HEAP_LOW", "remove data");
        assertThat(raft("diagnose").err()).contains("memory budget");
        assertThat(raft("diagnose --group main").done()).contains("But there are warnings");

        budget.resize(room);
        awaitAdvice("HEAP_FULL", "remove data");
        assertThat(problems()).hasSize(1);
        raft("diagnose").failed(1);
        raft("status").done();
        raft("status --group main").done();

        budget.resize(0);
        await(List::isEmpty);
    }

    @Test
    void figuresDoNotMakeAStateMachineAService() {
        create("a", "lookalike");

        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jobs", "wrapped"})
    void failedWorkIsListedAndRetried(String kind) {
        create("jobs", kind);
        jobs().client(first()).submit(new Plan()).block(LIMIT);
        awaitAdvice("FAILED_WORK", "see 'raft failed --group jobs'");
        assertThat(raft("failed --group jobs").done()).contains("timer/t");

        hasBug = false;
        raft("failed --group jobs --retry --prefix timer/t").done();

        await(List::isEmpty);
    }

    @Test
    void pausedServiceIsResumed() {
        create("jobs", "jobs");
        raft("groups backup DIR/all").done();
        raft("groups restore DIR/all jobs --as copy --paused --directory DIR/h1")
                .done();
        awaitAdvice("PAUSED", "see 'raft service --group copy'");
        assertThat(raft("service --group copy").done()).contains("--resume");

        raft("service --group copy --resume").done();

        await(List::isEmpty);
    }

    @Test
    void slowHandlerIsForgottenSoonAfterItsLastSlowRun() {
        create("a", "greeter");
        raft("call Hang {\"number\":1} --group a").failed(6);
        awaitAdvice("SLOW_HANDLER", "Do less in one command");
        assertThat(MemberReport.from(first().group("a", new Echo()).admin(), null)
                        .block(LIMIT))
                .flatMap(MemberReport::replicas)
                .filteredOn(replica -> replica.group().equals("a"))
                .singleElement()
                .satisfies(
                        replica -> assertThat(replica.figures().get("slow-age")).isBetween(0L, 60_000L));

        hanging.release(2);
        raft("call Hang {\"number\":2} --group a").done();

        await(List::isEmpty);
    }

    @Test
    void disabledHandlerRunsAgainAfterARestart() {
        create("a", "greeter");
        raft("call Hang {\"number\":1} --group a").failed(6);
        raft("call Hang {\"number\":2} --group a").failed(6);
        awaitAdvice("HANDLER_DISABLED", "fix its handler, and restart the member");

        restart();

        await(List::isEmpty);
        hanging.release(3);
        raft("call Hang {\"number\":3} --group a").done();
    }

    @Test
    void largeStateIsMadeSmallerAndMeasuredAgain() {
        create("a", "text");
        for (int part = 0; part < 5; part++) {
            write("a", "x".repeat(900_000));
        }
        raft("snapshot --group a").done();
        awaitAdvice("STATE_LARGE", "'raft snapshot --group a' measures it again");

        write("a", "");
        raft("snapshot --group a").done();

        await(List::isEmpty);
    }

    @Test
    void directoryOfAnUnknownGroupIsMovedOut() throws IOException {
        create("a", "echo");
        Path stray = root.resolve("h1/groups").resolve(replica(1, "a").getFileName());
        stop(1);
        Files.move(root.resolve("h1"), root.resolve("former"));
        startUntilReady();
        stop(1);
        Files.createDirectories(root.resolve("h1/groups"));
        Files.move(root.resolve("former/groups").resolve(stray.getFileName()), stray);
        startUntilReady();
        awaitAdvice("UNKNOWN_DIRECTORIES", "move them out of it and restart the host");

        Files.move(stray, root.resolve("aside"));
        restart();

        await(List::isEmpty);
    }

    @Test
    void onlyInitialHostIsSetToJoin() {
        start(2);
        raft("hosts add h2=" + address(2)).done();
        awaitAdvice("ONLY_INITIAL_HOST", "set it to join");

        initialCount = 0;
        restart();
        initialCount = 1;

        await(List::isEmpty);
    }

    @Test
    void seedAnswersOnceItIsStarted() {
        stop(1);
        assertThat(raft("status --timeout 300ms").failed(3)).contains("[NO_ANSWER]", "check that the members run");

        startUntilReady();

        await(List::isEmpty);
    }
}
