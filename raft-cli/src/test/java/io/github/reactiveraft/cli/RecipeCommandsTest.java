package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.ReplicatedMap;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** One member serves the recipes on a real socket; {@code application} is a client in its process. */
@Tag("slow")
class RecipeCommandsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String ADDRESS = "127.0.0.1:" + FreePorts.find(1).get(0);
    private static final Map<String, String> ENVIRONMENT = Map.of("RAFT_CLUSTER", "recipes", "RAFT_SEEDS", ADDRESS);

    @TempDir
    private static Path directory = Path.of("");

    private static @Nullable RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node;

    private final Recipes application = Recipes.builder(Objects.requireNonNull(node))
            .description("billing\n7")
            .sessionTimeout(LIMIT)
            .build();

    @BeforeAll
    static void start() {
        node = await(RaftServer.of(
                        new RecipeMachine(),
                        RaftSettings.of(s -> s.cluster("recipes").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening(ADDRESS))
                .directory(directory.resolve("data"))
                .start());
        until(() ->
                await(Objects.requireNonNull(node).admin().commandVersions()).inForce() > 1);
    }

    @AfterEach
    void release() {
        application.close().block(LIMIT);
    }

    @AfterAll
    static void stop() {
        Objects.requireNonNull(node).close().block(LIMIT);
    }

    private static <T> T await(Mono<T> result) {
        return result.blockOptional(LIMIT).orElseThrow();
    }

    private static void until(BooleanSupplier condition) {
        Flux.interval(Duration.ofMillis(10), Schedulers.boundedElastic())
                .onBackpressureDrop()
                .filter(tick -> condition.getAsBoolean())
                .blockFirst(LIMIT);
    }

    private static Run raft(String line, String... more) {
        return Run.of(
                ENVIRONMENT,
                new byte[0],
                Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new));
    }

    private static Mono<Run> inBackground(String line, String... more) {
        return Mono.fromFuture(Mono.fromSupplier(() -> raft(line, more))
                .subscribeOn(Schedulers.boundedElastic())
                .toFuture());
    }

    @Test
    void operatorFindsTheHolderAndRevokesItsLock() {
        Lease held = await(application.lock("invoice/17").acquire());
        var waiting = application.lock("invoice/17").acquire().toFuture();
        until(() -> raft("holders invoice/17").done().contains("waits"));

        assertThat(raft("names invoice").done()).containsPattern("lock +invoice/17 ");
        assertThat(raft("holders invoice/17").done())
                .hasLineCount(3)
                .containsPattern("holds +" + held.token() + " +exclusive +\\d+ +- +billing\\\\n7\n");
        assertThat(raft("revoke invoice/17 --if-token 1").failed(1)).contains("with token 1");
        assertThat(held.isHeld()).isTrue();

        assertThat(raft("revoke invoice/17 --if-token " + held.token()).done()).startsWith("Revoked 1 lease, ");

        held.lost().block(LIMIT);
        assertThat(raft("holders invoice/17").done()).containsPattern("revoked +" + held.token() + " ");
        waiting.cancel(false);
        assertThat(raft("revoke nothing").failed(1)).contains("Nobody holds the lock nothing");
        assertThat(raft("revoke").failed(2)).contains("--session");
        assertThat(raft("holders x --kind door").failed(2)).contains("semaphore");
    }

    @Test
    void sessionIsRevokedWithAllThatItHolds() {
        Lease held = await(application.semaphore("pool", 5).permits(2).acquire());
        String holders = raft("holders pool --kind semaphore --json").done();
        String session = holders.replaceFirst("(?s).*\"session\":\"(\\d+)\".*", "$1");
        assertThat(holders).contains("\"permits\":2");
        assertThat(raft("sessions").done()).containsPattern(session + " +open +1 +0 +30.0s ");

        raft("revoke --session " + session).done();

        held.lost().block(LIMIT);
        assertThat(raft("revoke --session 5").failed(1)).contains("no session 5");
    }

    @Test
    void keysAreWrittenListedAndRemoved() {
        raft("put settings colour grün").done();
        raft("put settings @pom.xml -5 --ttl 1h").done();
        long version =
                await(application.map("settings", Codec.utf8()).get("colour")).version();

        assertThat(raft("get settings colour").done()).isEqualTo("grün\n");
        assertThat(raft("get settings colour --json").done())
                .isEqualTo("{\"key\":\"colour\",\"version\":" + version + ",\"value\":\"grün\",\"hex\":null}\n");
        assertThat(raft("ls settings").done()).isEqualTo("@pom.xml\ncolour\n");
        assertThat(raft("ls settings co --values").done()).isEqualTo("colour " + version + " \"grün\"\n");
        assertThat(raft("ls").done()).containsPattern("map +settings +2 ");
        assertThat(raft("put settings colour red --if-version 0").failed(1)).contains("has a value");
        assertThat(raft("del settings colour --if-version 1").failed(1)).contains("with version 1");
        raft("put settings colour red --if-version " + version).done();
        assertThat(await(application.map("settings", Codec.utf8()).get("colour"))
                        .value())
                .isEqualTo("red");
        raft("del settings colour").done();
        assertThat(raft("get settings colour").failed(1)).contains("has no key colour");
        assertThat(raft("put settings gr\uFFFDn x").failed(2)).contains("LC_ALL");
    }

    @Test
    void bytesStayAsTheyAre() {
        byte[] bytes = {0, -1, '\n'};

        Run.of(ENVIRONMENT, bytes, "put", "files", "a", "-").done();
        raft("put files b --hex", "0x00ff\n0a").done();

        assertThat(raft("get files b -n").output().toByteArray()).isEqualTo(bytes);
        assertThat(raft("get files a --hex").done()).isEqualTo("00ff0a\n");
        assertThat(Run.of(ENVIRONMENT, new byte[(1 << 20) + 1], "put", "files", "a", "-")
                        .failed(2))
                .contains("1 MiB");
    }

    @Test
    void watchShowsKeysAndValuesEachOnOneLine() {
        ReplicatedMap<String> map = application.map("flags", Codec.utf8());
        long version = await(map.put("a b", "on\n\u2028"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        var watching = Mono.fromSupplier(() -> new RaftApp(ENVIRONMENT, InputStream.nullInputStream(), out)
                        .execute(new PrintWriter(new StringWriter()), "watch", "flags", "a", "--count=4"))
                .subscribeOn(Schedulers.boundedElastic())
                .toFuture();
        until(() -> out.size() > 0);

        await(map.put("other", "x").then(map.remove("a b")).then(map.put("a", "x", Duration.ofMillis(1))));

        assertThat(await(Mono.fromFuture(watching))).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith(version + " put \"a b\" \"on\\n\\u2028\"\n")
                .containsPattern("\n\\d+ del \"a b\"\n\\d+ put a \"x\"\n\\d+ expired a\n$");
    }

    @Test
    void commandRunsWithTheTokenAndItsExitCodeIsPassedOn() throws IOException {
        Path told = directory.resolve("told");
        Lease before = await(application.lock("job").acquire());
        assertThat(raft("lock job --wait 0 -- touch " + told).failed(124)).contains("not free");
        assertThat(told).doesNotExist();
        Mono<Run> waiting = inBackground(
                "lock job -- sh -c", "echo $RAFT_LOCK_TOKEN $1 > $0; exit 42", told.toString(), "@pom.xml");
        until(() -> raft("holders job").done().contains("waits"));

        before.release().block(LIMIT);

        assertThat(await(waiting).failed(42)).contains("Waiting for the lock job");
        String[] words = Files.readString(told).strip().split(" ", -1);
        assertThat(Long.parseLong(words[0])).isGreaterThan(before.token());
        assertThat(words[1]).isEqualTo("@pom.xml");
        assertThat(raft("lock job --wait 0 -- " + directory.resolve("missing")).failed(127))
                .contains("missing");
        assertThat(application.lock("job").tryAcquire().blockOptional(LIMIT)).isPresent();
    }

    @Test
    void optionsAfterTheCommandAreItsOwn() {
        raft(
                        "lock own sh -c",
                        "test \"$0 $*\" = '-h --wait 5 -- --json' && exit 42",
                        "-h",
                        "--wait",
                        "5",
                        "--",
                        "--json")
                .failed(42);
        assertThat(raft("lock own --wait 0").failed(2)).contains("COMMAND");
        assertThat(raft("lock own --wiat 0 -- true").failed(2)).contains("--wiat");
        assertThat(raft("lock own -- echo gr\uFFFDn").failed(2)).contains("LC_ALL");
    }

    @Test
    void revokedLockPassesOnOnlyWhenTheCommandHasEnded() throws IOException {
        Path state = directory.resolve("state");
        String script = "trap 'touch $0.stopping' TERM; touch $0.started; until [ -e $0.end ]; do sleep 0.02; done";
        Mono<Run> running = inBackground("lock slow --session-timeout 5m -- sh -c", script, state.toString());
        try {
            until(() -> Files.exists(Path.of(state + ".started")));

            raft("revoke slow").done();

            until(() -> Files.exists(Path.of(state + ".stopping")));
            assertThat(raft("holders slow").done()).contains("revoked");
        } finally {
            Files.createFile(Path.of(state + ".end"));
        }
        await(running).failed(125);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void fullDiskUnderTheOutputIsAFailureAndAClosedPipeIsNot() throws IOException {
        raft("put export a 1").done();
        Process reader = new ProcessBuilder("sh", "-c", "exec <&-; echo; exec sleep 600").start();
        try (OutputStream full = new FileOutputStream("/dev/full")) {
            assertThat(reader.getInputStream().read()).isEqualTo('\n');

            for (String line : List.of("ls export", "get export a", "get export a --json", "watch export", "status")) {
                StringWriter err = new StringWriter();
                assertThat(writingTo(full, err, line)).as(line).isEqualTo(2);
                assertThat(err.toString()).startsWith("Cannot write").hasLineCount(1);
            }
            assertThat(writingTo(reader.getOutputStream(), new StringWriter(), "watch export"))
                    .isZero();
        } finally {
            reader.destroyForcibly();
        }
    }

    private static int writingTo(OutputStream out, StringWriter err, String line) {
        return new RaftApp(ENVIRONMENT, InputStream.nullInputStream(), out)
                .execute(new PrintWriter(err, true), line.split(" "));
    }

    @Test
    void watchTakesOptionsFromAFileAsInRelease02() throws IOException {
        Path options = Files.writeString(directory.resolve("options"), "--count 0");

        assertThat(raft("watch --seeds nonsense:x @" + options).failed(2)).contains("--count takes 1 or more");
    }

    @Test
    void lostLockStopsTheCommandAndWhatItStartedEvenIfTheyResist() throws IOException {
        Path pids = directory.resolve("pids");
        Mono<Run> running = inBackground(
                "lock stubborn -- sh -c",
                "trap '' TERM; sleep 600 & echo $$ $! > $0.new; mv $0.new $0; wait",
                pids.toString());
        until(() -> Files.exists(pids));
        List<ProcessHandle> processes = Stream.of(Files.readString(pids).strip().split(" "))
                .map(pid -> ProcessHandle.of(Long.parseLong(pid)).orElseThrow())
                .toList();
        try {
            raft("revoke stubborn").done();

            assertThat(await(running).failed(125)).contains("may be half done");
            // One that has ended has no command, even if nobody has collected its exit code yet.
            until(() -> processes.stream()
                    .allMatch(process -> process.info().command().isEmpty()));
        } finally {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void signalsReachTheCommandWhichKeepsTheLockUntilItEnds() throws IOException {
        // Only SIGTERM: a build that runs in the background or under nohup inherits that the others are ignored.
        String script = "first() { trap 'exit 7' TERM; echo ignored; }; trap first TERM; echo started $PPID;"
                + " while :; do sleep 0.05; done";
        try (ChildProcess raft = lockInAProcess("signalled", script)) {
            String pid = raft.awaitLine("started ").substring("started ".length());

            new ProcessBuilder("sh", "-c", "kill -s TERM " + pid)
                    .start()
                    .onExit()
                    .join();
            raft.awaitLine("ignored");
            assertThat(application.lock("signalled").tryAcquire().blockOptional(LIMIT))
                    .isEmpty();
            raft.terminate();

            assertThat(raft.exitCode()).isEqualTo(7);
            assertThat(application.lock("signalled").tryAcquire().blockOptional(LIMIT))
                    .isPresent();
        }
    }

    @Test
    void theCommandDoesNotOutliveAKilledHolder() {
        String script = "trap 'echo stopped; exit' TERM; echo started $PPID; while :; do sleep 0.05; done";
        try (ChildProcess raft = lockInAProcess("killed", script)) {
            long holder = Long.parseLong(raft.awaitLine("started ").substring("started ".length()));

            ProcessHandle.of(holder).orElseThrow().destroyForcibly();

            until(() -> raft.outLines().contains("stopped"));
        }
    }

    private static ChildProcess lockInAProcess(String name, String script) {
        List<String> arguments = List.of(
                "-cp",
                System.getProperty("java.class.path"),
                RaftApp.class.getName(),
                "lock",
                "--cluster=recipes",
                "--seeds=" + ADDRESS,
                "--session-timeout=1m",
                name,
                "--",
                "sh",
                "-c",
                script);
        return ChildProcess.start(directory.resolve(name), ChildProcess.java("128m", arguments));
    }
}
