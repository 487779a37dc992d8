package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.Recipes;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Three processes of the jar, and clients in others. */
class ServerIT {

    private static final String JAR = System.getProperty("raft-server.jar", "target/raft-server.jar");
    private static final String CLASS_PATH = JAR + File.pathSeparator + "target/test-classes";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String[] seeds =
            FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
    private final Map<String, ChildProcess> processes = new TreeMap<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void killAll() {
        processes.values().forEach(ChildProcess::close);
    }

    @Test
    void lockOutlivesTheLeaderButNotItsHolder() {
        startMembers();
        var client = LockHolder.connect(seeds);
        try {
            Recipes recipes = Recipes.over(client, TIMEOUT);
            var settings = recipes.map("settings", Codec.utf8());
            await(settings.put("colour", "green"));
            Lease lease = takeOverFromKilledHolder(recipes);

            String killed = leader(client);
            process(killed).close();

            Recipes other = Recipes.over(client, TIMEOUT);
            assertThat(other.lock(LockHolder.LOCK).tryAcquire().blockOptional(TIMEOUT))
                    .isEmpty();
            assertThat(lease.isHeld()).isTrue();
            assertThat(await(settings.get("colour")).value()).isEqualTo("green");
            lease.release().block(TIMEOUT);
            assertThat(await(other.lock(LockHolder.LOCK).tryAcquire()).token()).isGreaterThan(lease.token());
            Mono.when(recipes.close(), other.close()).block(TIMEOUT);

            assertStatusMisses(killed);
            assertHandsOver(leader(client), killed);
        } finally {
            client.close().block(TIMEOUT);
        }
    }

    @Test
    @Tag("sweep")
    void aThousandClientsThatStartAtOnceLoseNoLock() {
        startMembers();
        List<String> arguments =
                new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH, Crowd.class.getName()));
        arguments.addAll(List.of(seeds));
        processes.put("crowd", ChildProcess.start(directory.resolve("crowd"), ChildProcess.java("512m", arguments)));

        assertThat(process("crowd").exitCode(Duration.ofMinutes(5))).isZero();
        assertThat(process("crowd").outLines())
                .noneMatch(line -> line.contains("is lost"))
                .contains("served=1000 lost=0");
    }

    private void startMembers() {
        String peers = "--peers=n0=" + seeds[0] + ",n1=" + seeds[1] + ",n2=" + seeds[2];
        for (int i = 0; i < seeds.length; i++) {
            String data = "--data=" + directory.resolve("data" + i);
            java("n" + i, "-jar", JAR, "node", "--id=n" + i, "--listen=" + seeds[i], "--http=127.0.0.1:0", peers, data);
        }
        processes.forEach((id, member) -> member.awaitLine(id + " of cluster recipes"));
    }

    private Lease takeOverFromKilledHolder(Recipes recipes) {
        ChildProcess holder = java("holder", "-cp", CLASS_PATH, LockHolder.class.getName(), seeds[0], seeds[1]);
        long token = Long.parseLong(holder.awaitLine("token ").substring("token ".length()));
        var waiting = recipes.lock(LockHolder.LOCK).acquire().toFuture();
        assertThat(recipes.lock(LockHolder.LOCK).tryAcquire().blockOptional(TIMEOUT))
                .isEmpty();
        assertThat(waiting).isNotDone();

        holder.close();

        Lease lease = Mono.fromFuture(waiting)
                .blockOptional(LockHolder.SESSION_TIMEOUT.multipliedBy(3))
                .orElseThrow();
        assertThat(lease.token()).isGreaterThan(token);
        return lease;
    }

    private void assertStatusMisses(String killed) {
        ChildProcess raft = java(
                "raft",
                "-cp",
                System.getProperty("java.class.path"),
                RaftApp.class.getName(),
                "status",
                "--cluster=recipes",
                "--seeds=" + String.join(",", seeds));
        assertThat(raft.exitCode()).isEqualTo(1);
        assertThat(raft.outLines())
                .filteredOn(line -> line.contains("LEADER"))
                .singleElement()
                .asString()
                .doesNotStartWith(killed);
    }

    /** The last member has no majority alone, so it can win only with the vote of a leader that hands over. */
    private void assertHandsOver(String leader, String killed) {
        List<String> members = new ArrayList<>(List.of("n0", "n1", "n2"));
        members.removeAll(List.of(leader, killed));
        ChildProcess last = process(members.get(0));
        int before = last.outLines().size();

        process(leader).terminate();

        assertThat(process(leader).exitCode()).isEqualTo(143);
        // Its log is complete once it has ended.
        last.terminate();
        assertThat(last.exitCode()).isEqualTo(143);
        assertThat(last.outLines().stream().skip(before)).anyMatch(line -> line.contains("role=LEADER"));
    }

    private static String leader(RaftClient<?, ?, ?> client) {
        return await(client.leaders()
                        .flatMap(change -> Mono.justOrEmpty(change.leader()))
                        .next())
                .value();
    }

    private ChildProcess java(String name, String... arguments) {
        List<String> command = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        processes.put(name, ChildProcess.start(directory.resolve(name), ChildProcess.java("128m", command)));
        return process(name);
    }

    private ChildProcess process(String name) {
        return Objects.requireNonNull(processes.get(name));
    }

    private static <T> T await(Mono<T> answer) {
        return answer.blockOptional(TIMEOUT).orElseThrow();
    }
}
