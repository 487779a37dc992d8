package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.processes.FreePorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Each node keeps one command line through restarts, changes of the members, a restore and a forced recovery. */
@Tag("slow")
class CommandLinesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, NodeCommand.Service> running = new TreeMap<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stopAll() {
        Flux.fromIterable(running.values()).flatMap(NodeCommand.Service::close).blockLast(TIMEOUT);
        running.clear();
    }

    private static <T> T await(Mono<T> result) {
        return result.blockOptional(TIMEOUT).orElseThrow();
    }

    /** Replaces {@code @1} by the address of n1, and {@code DIR} by the directory. */
    private String[] words(String line) {
        String text = line;
        for (int number = 1; number <= ports.size(); number++) {
            text = text.replace("@" + number, address(number));
        }
        return Stream.of(text.split(" ", -1))
                .map(word -> word.replace("DIR", directory.toString()))
                .toArray(String[]::new);
    }

    private String address(int number) {
        return "127.0.0.1:" + ports.get(number - 1);
    }

    /** Restarts the node if it runs. */
    private RaftNode<?, ?, ?> start(int number, String data, String options) {
        NodeCommand.Service before = running.remove(number);
        if (before != null) {
            before.close().block(TIMEOUT);
        }
        String line = "--id n" + number + " --listen @" + number + " --http 127.0.0.1:0 --data DIR/" + data
                + " --strict-bootstrap " + options;
        NodeCommand.Service service = await(
                CommandLine.populateCommand(new NodeCommand(), words(line)).start());
        running.put(number, service);
        return service.host().singleNode().orElseThrow();
    }

    private String run(String line) {
        StringWriter out = new StringWriter();
        int exitCode = new CommandLine(ServerApp.class)
                .setOut(new PrintWriter(out, true))
                .execute(words(line));
        assertThat(exitCode).as("%s: %s", line, out).isZero();
        return out.toString();
    }

    /** Waits until the node has applied a membership with these voters, and returns the id of its cluster. */
    private static ClusterId awaitVoters(RaftNode<?, ?, ?> node, String... voters) {
        await(node.statuses()
                .onBackpressureLatest()
                .concatMap(status -> node.admin().members().onErrorComplete(RaftException.Unavailable.class), 1)
                .filter(members -> members.hasSameNames(Members.of(voters))
                        && node.health().isReady())
                .next());
        return await(node.clusterIds().next());
    }

    /** n1 bootstraps a cluster and adds n2, which is not among the initial members. */
    private ClusterId growToTwo() {
        RaftNode<?, ?, ?> n1 = start(1, "n1", "--peers n1=@1");
        RaftNode<?, ?, ?> n2 = start(2, "n2", "--peers n1=@1");
        awaitVoters(n1, "n1");
        assertThat(n2.diagnosis().cause()).isEqualTo(Diagnosis.Cause.NOT_ADDED);
        n1.admin().changeMembers(Members.of("n1", "n2").at("n2", address(2))).blockLast(TIMEOUT);
        return awaitVoters(n2, "n1", "n2");
    }

    @Test
    void addedMemberRestartsWithTheAddressOfOneMember() {
        RaftNode<?, ?, ?> n1 = start(1, "n1", "--peers n1=@1,n2=@2");
        start(2, "n2", "--peers n1=@1,n2=@2");
        RaftNode<?, ?, ?> n3 = start(3, "n3", "--peers n1=@1");
        ClusterId id = awaitVoters(n1, "n1", "n2");
        n1.admin()
                .changeMembers(Members.of("n1", "n2", "n3").at("n3", address(3)))
                .blockLast(TIMEOUT);
        awaitVoters(n3, "n1", "n2", "n3");

        RaftNode<?, ?, ?> restarted = start(3, "n3", "--peers n1=@1");

        assertThat(awaitVoters(restarted, "n1", "n2", "n3")).isEqualTo(id);
    }

    @Test
    void peersMayBeUpdatedAfterAChange() {
        ClusterId id = growToTwo();

        RaftNode<?, ?, ?> restarted = start(1, "n1", "--peers n1=@1,n2=@2");

        assertThat(awaitVoters(restarted, "n1", "n2")).isEqualTo(id);
    }

    @Test
    void grownClusterIsRestoredOnOneNode() {
        ClusterId old = growToTwo();
        RaftNode<?, ?, ?> saved =
                Objects.requireNonNull(running.get(1)).host().singleNode().orElseThrow();
        await(Backups.save(saved.admin().takeBackup(), directory.resolve("backup"), BackupProgress.NONE));
        stopAll();

        String told = run("restore DIR/backup --node n1 --data DIR/new1 --members n1,n2=@2");
        start(1, "new1", "--peers n1=@1");
        ClusterId id = awaitVoters(start(2, "new2", "--peers n1=@1"), "n1", "n2");

        assertThat(told).contains("start [n2] with empty directories", id + " (restored or recovered from " + old);
    }

    @Test
    void survivorIsRecoveredAndTheLostMemberComesBackEmpty() {
        ClusterId old = growToTwo();
        stopAll();

        String told = run("log unsafe-recover DIR/n2 --members n1,n2 --accept-data-loss");
        start(2, "n2", "--peers n1=@1");
        ClusterId id = awaitVoters(start(1, "new1", "--join --peers n1=@1"), "n1", "n2");
        stopAll();

        assertThat(told).contains("The cluster id is " + old, "Then start [n1] with empty directories");
        assertThat(run("log verify DIR/new1")).contains("cluster id " + id + " (restored or recovered from " + old);
        assertThat(run("log verify DIR/n2 --json"))
                .contains("\"clusterId\":\"" + id + "\",\"parentClusterId\":\"" + old + "\"");
    }

    @Test
    void featureLevelHoldsBackTheClusterId() {
        RaftNode<?, ?, ?> held = start(1, "n1", "--peers n1=@1 --max-feature-level 0");
        Backup backup =
                await(Backups.save(held.admin().takeBackup(), directory.resolve("backup"), BackupProgress.NONE));
        assertThat(Backups.clusterIdentity(backup)).isEmpty();

        ClusterId id = awaitVoters(start(1, "n1", "--peers n1=@1"), "n1");
        stopAll();

        assertThat(run("log dump DIR/n1")).contains("cluster id " + id);
    }
}
