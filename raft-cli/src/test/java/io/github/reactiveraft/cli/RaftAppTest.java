package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** n1 has founded a cluster, on a real socket and disk. */
@Tag("slow")
class RaftAppTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final List<Integer> ports = FreePorts.find(2);
    private final List<RaftNode<String, String, String>> nodes = new ArrayList<>();

    @BeforeEach
    void found() {
        start(1, "n1", spec -> spec.members("n1")).submit("first").block(LIMIT);
    }

    @AfterEach
    void stop() {
        Flux.fromIterable(nodes).flatMap(RaftNode::close).blockLast(LIMIT);
    }

    private String address(int node) {
        return "127.0.0.1:" + ports.get(node - 1);
    }

    private RaftNode<String, String, String> start(int number, String data, Consumer<RaftSettings.Spec> role) {
        RaftSettings settings =
                RaftSettings.of(spec -> role.accept(spec.cluster("echo").node("n" + number)));
        RaftNode<String, String, String> node = Objects.requireNonNull(RaftServer.of(new Echo(), settings)
                .transport(RSocketRaftTransport.listening(address(number)).peer("n1", address(1)))
                .directory(directory.resolve(data))
                .start()
                .block(LIMIT));
        nodes.add(node);
        return node;
    }

    private Run offline(String line) {
        String[] arguments = Stream.of(line.split(" "))
                .map(word -> word.replace("DIR", directory.toString()))
                .toArray(String[]::new);
        return Run.of(Map.of(), new byte[0], arguments);
    }

    private Run raft(String line) {
        return offline(line + " --cluster echo --seeds " + address(1));
    }

    @Test
    void membersAreChangedAndMissed() {
        start(2, "n2", RaftSettings.Spec::joining);

        assertThat(raft("members --plan --add n2").done()).endsWith("[n1, n2]: survives 0 failures\n");
        assertThat(raft("members --prefer n1 --add n2=" + address(2)).done())
                .contains("n2 votes now", "n1    voter, preferred");
        assertThat(raft("members --prefer").done()).doesNotContain("preferred");
        assertThat(raft("status").done()).containsPattern("n1 .* LEADER .*\nn2 .* FOLLOWER");
        assertThat(raft("transfer --json").done()).isEqualTo("{\"leader\":\"n2\"}\n");
        assertThat(raft("versions --json").done()).startsWith("{\"inForce\":1,\"understood\":{\"n1\":1,\"n2\":1},");
        assertThat(raft("transfer n1").done()).isEqualTo("n1 leads\n");
        assertThat(raft("members --json --set n1 --learner n2").done())
                .contains("{\"member\":\"n2\",\"kind\":\"DEMOTED\"", "{\"node\":\"n2\",\"voter\":false");

        nodes.get(1).close().block(LIMIT);
        assertThat(raft("status --json"))
                .returns(1, Run::exitCode)
                .extracting(Run::out)
                .asString()
                .contains("\"role\":null");
        assertThat(raft("diagnose --json"))
                .returns(1, Run::exitCode)
                .extracting(Run::out)
                .asString()

                // On a busy machine, n1 names its own pauses first.
                .containsPattern("^.\"cause\":\"(UNREACHABLE\",\"members\":.\"n2\"|STALLED_LATELY)");

        assertThat(raft("members --remove n2").done()).contains("n2 was removed");
        assertThat(raft("diagnose").out()).startsWith("n1 leads, ").doesNotContain("n2");
    }

    @Test
    void reportsAreAboutTheClusterThoughTheFirstSeedWaitsToBeAdded() {
        start(2, "n2", RaftSettings.Spec::joining);
        String id = String.valueOf(nodes.get(0).clusterIds().blockFirst(LIMIT));
        String seeds = " --cluster echo --seeds " + address(2) + "," + address(1);

        assertThat(offline("status" + seeds).done())
                .containsPattern("n1 .* LEADER ")
                .endsWith("Cluster id: " + id + "\n");
        assertThat(offline("diagnose --json" + seeds).out()).contains("n1 leads", "\"clusterId\":\"" + id + "\"");
        assertThat(offline("members" + seeds).done()).contains(address(1), id);
        assertThat(offline("diagnose --cluster echo --seeds " + address(2)).out())
                .startsWith("n2 waits to be added");
    }

    @Test
    void commandThatIsPinnedToAnotherClusterNamesBothIds() {
        String id = String.valueOf(nodes.get(0).clusterIds().blockFirst(LIMIT));
        String other = "0".repeat(32);

        assertThat(raft("members --cluster-id " + id).done()).contains("n1");
        assertThat(raft("members --cluster-id " + other).failed(1)).contains(id, other);
        assertThat(raft("members --cluster-id 12").failed(2)).contains("32 hexadecimal digits");
    }

    @Test
    void watchGoesOnAtAPositionAndKeepsTextOnItsLine() {
        nodes.get(0).submit("grün\n\u001b[2J").block(LIMIT);

        String[] first = raft("watch --from 1 --count 1").done().strip().split(" ", 2);

        assertThat(first[1]).isEqualTo("6669727374");
        assertThat(raft("watch --text --count 1 --from " + first[0]).done()).endsWith(" \"grün\\n\\u001B[2J\"\n");
    }

    @Test
    void failuresHaveOneLineAndTheirExitCode() {
        assertThat(raft("members --remove n1").failed(2)).isEqualTo("A cluster takes at least one voter\n");
        assertThat(raft("members --remove n9"))
                .returns(0, Run::exitCode)
                .extracting(Run::err)
                .asString()
                .startsWith("n9 is no member");
        assertThat(raft("watch --from yesterday").failed(2)).isEqualTo("Not a position in a log: 'yesterday'\n");
        assertThat(offline("status --cluster echo --seeds nowhere").failed(2))
                .hasLineCount(1)
                .contains("nowhere");
        assertThat(offline("status --cluster other --patience 1 --seeds " + address(1))
                        .failed(1))
                .contains("echo");
        assertThat(offline("log verify DIR/n1").failed(2)).contains("in use");
        stop();
        assertThat(raft("status --json --patience 0"))
                .returns(3, Run::exitCode)
                .extracting(Run::out)
                .asString()
                .startsWith("{\"error\":\"Unavailable\"");
        assertThat(offline("log dump DIR/n1").done()).containsPattern("COMMAND .* 6669727374");
        assertThat(offline("completion").done()).contains("_picocli_raft_members", "--learner");
    }

    @Test
    void logOfAStoppedNodeIsCompacted() {
        for (String command : List.of("second", "third")) {
            nodes.get(0)
                    .submit(command)
                    .then(nodes.get(0).admin().takeSnapshot())
                    .block(LIMIT);
        }
        assertThat(offline("log compact DIR/n1").failed(2)).contains("in use");
        stop();

        assertThat(offline("log compact DIR/n1").done()).startsWith("Freed ");
        assertThat(offline("log compact DIR/n1 --json").field("freedBytes")).isEqualTo("0");
        offline("log verify DIR/n1").done();
    }

    @Test
    void backupIsSavedVerifiedAndRestored() throws IOException {
        String large = "x".repeat(2 << 20);
        nodes.get(0).submit(large).block(LIMIT);
        assertThat(raft("snapshot --node n1 --json").done()).matches("\\{\"index\":\\d+}\n");

        Run saved = raft("backup DIR/saved");
        assertThat(saved.done()).isEqualTo(offline("verify-backup DIR/saved").done());
        assertThat(saved.err()).contains("Saving: 50 % of ");
        assertThat(raft("backup DIR/saved").failed(2)).contains("exists");
        assertThat(raft("backup DIR/many --every PT1H").failed(2)).contains("--keep");
        Files.write(directory.resolve("cut"), Arrays.copyOf(Files.readAllBytes(directory.resolve("saved")), 1000));
        assertThat(offline("verify-backup DIR/cut").failed(1)).hasLineCount(1);

        stop();
        offline("restore DIR/saved --members n2 --node n2 --data DIR/new --moment " + Instant.now())
                .done();
        assertThat(start(2, "new", spec -> spec.members("n2")).read("").block(LIMIT))
                .isEqualTo(large);
    }

    @Test
    void backupPassesThroughPipes() throws IOException {
        nodes.get(0).submit("x".repeat(300_000)).block(LIMIT);

        Run piped = raft("backup -");

        piped.done();
        byte[] backup = piped.output().toByteArray();
        assertThat(piped.err()).contains("is whole", backup.length + " bytes");
        assertThat(Run.of(Map.of(), backup, "verify-backup", "-").done()).isEqualTo(piped.err());
        assertThat(Run.of(Map.of(), Arrays.copyOf(backup, 1000), "verify-backup", "-")
                        .failed(1))
                .contains("cut off");
        Files.write(directory.resolve("piped"), backup);
        assertThat(offline("verify-backup DIR/piped --json").done()).contains("\"local\":false");
        assertThat(raft("backup - --every 1h --keep 2").failed(2)).contains("takes a directory");
        assertThat(offline("restore - --node n1 --data DIR/new").failed(2)).contains("needs a file");
    }

    @Test
    void memberWithoutALeaderGivesAMarkedBackupThatRestores() {
        start(2, "n2", RaftSettings.Spec::joining);
        raft("members --add n2=" + address(2)).done();
        nodes.get(0).submit("last").block(LIMIT);
        raft("transfer n2").done();
        nodes.get(0).read("").block(LIMIT);
        nodes.get(1).close().block(LIMIT);

        assertThat(raft("backup DIR/local --unsafe-local").done()).contains("without a leader");

        stop();
        assertThat(offline("verify-backup DIR/local --json").done()).contains("\"local\":true");
        assertThat(offline("restore DIR/local --node n2 --data DIR/new").failed(0))
                .contains("without a leader");
        assertThat(start(2, "new", spec -> spec.members("n2")).read("").block(LIMIT))
                .isEqualTo("last");
    }

    @Test
    void environmentIsTakenAsItIsAndEmptyMeansNotSet() {
        Map<String, String> environment = new HashMap<>(
                Map.of("RAFT_CLUSTER", "echo\r", "RAFT_SEEDS", " n1=" + address(1) + ", tcp://" + address(2) + ","));
        Stream.of("TLS", "TOKEN_FILE", "CLUSTER_ID", "CERT", "KEY", "CACERT")
                .forEach(name -> environment.put("RAFT_" + name, ""));

        assertThat(Run.of(environment, new byte[0], "members", "--timeout", "1m")
                        .done())
                .contains("n1");

        environment.put("RAFT_TLS", "a$$b${user.home}");
        assertThat(Run.of(environment, new byte[0], "members").failed(2))
                .contains("a$$b${user.home}/ca.pem does not exist");
        environment.put("RAFT_SEEDS", "");
        assertThat(Run.of(environment, new byte[0], "members").failed(2)).contains("--seeds", "RAFT_SEEDS");
    }

    @Test
    void tokenInTheWrongPlaceIsNotShown() {
        String token = "0123456789abcdef".repeat(4);

        assertThat(raft("members --token " + token).failed(2))
                .contains("use --token-file")
                .doesNotContain(token);
        assertThat(raft("members --tls DIR --token-file " + token).failed(2))
                .contains("looks like a token")
                .doesNotContain(token);
    }
}
