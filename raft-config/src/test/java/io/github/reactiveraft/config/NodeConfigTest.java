package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.internal.DataDirectory;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class NodeConfigTest {

    private static final String LEAST =
            "cluster=tally node=n1 members=n1=10.0.0.1:7001,n2=10.0.0.2:7001 directory=data";
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final int MIB = 1 << 20;

    private static final class Echo implements StateMachine<String, String, String> {

        private String last = "";

        @Override
        public String apply(String command, ApplyContext<String> context) {

            last = command;
            return last;
        }

        @Override
        public String query(String question) {
            return last;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Chunks.of(Codec.utf8().encode(last));
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return Chunks.join(chunks)
                    .doOnNext(whole -> last = Codec.utf8().decode(whole))
                    .then();
        }

        @Override
        public Codec<String> commandCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> resultCodec() {
            return Codec.utf8();
        }
    }

    @Test
    void theDefaultsAreThoseOfJava() {
        assertThat(config("").settings())
                .isEqualTo(RaftSettings.of(s -> s.cluster("tally").node("n1").members("n1", "n2")));
        assertThat(config("").listenAddress()).isEqualTo("10.0.0.1:7001");
    }

    @Test
    void eachSettingReachesItsOwnPlace() {
        RaftSettings settings = config("""
                group=other readmit-empty-members=yes heartbeat=1s election-timeout=3s election-timeout-max=4s
                disk-stall=5s snapshot-entries=6 snapshot-bytes=7 snapshot-trailing-entries=8
                background-bytes-per-second=9MiB timeout=10ms client-session-timeout=11s unsafe-no-sessions=true
                forwarding=off digest-entries=12 entry-bytes=13 batch-entries=14 batch-bytes=15MiB window-count=16
                window-bytes=17MiB pending-count=18 pending-bytes=19 tail-bytes=20MiB watch-bytes=21""").settings();

        assertThat(settings)
                .isEqualTo(RaftSettings.of(s -> s.cluster("tally")
                        .group("other")
                        .node("n1")
                        .members("n1", "n2")
                        .readmitEmptyMembers()
                        .timing(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(4))
                        .diskStall(Duration.ofSeconds(5))
                        .snapshots(new SnapshotPolicy(6, 7, 8))
                        .backgroundBytesPerSecond(9L * MIB)
                        .sessions(new SessionPolicy(false, Duration.ofSeconds(11), Duration.ofMillis(10)))
                        .forwarding(false)
                        .digests(12)
                        .limits(new RaftLimits(13, 14, 15 * MIB, 16, 17 * MIB, 18, 19, 20 * MIB, 21))));
    }

    @ParameterizedTest
    @CsvSource({
        "election-timeout=2s, 400, 2000, 4000",
        "election-timeout=20ms, 5, 20, 40",
        "heartbeat=1s, 1000, 5000, 10000",
        "heartbeat=20ms, 20, 500, 1000",
        "election-timeout=1m, 10000, 60000, 120000"
    })
    void timesThatAreLeftOutFollowTheOthers(String given, long heartbeat, long shortest, long longest) {
        assertThat(config(given).settings().timing())
                .isEqualTo(new RaftTiming(
                        Duration.ofMillis(heartbeat), Duration.ofMillis(shortest), Duration.ofMillis(longest)));
    }

    @ParameterizedTest
    @CsvSource({
        "join=true, true",
        "strict-bootstrap=true, false",
        "strict-bootstrap=true node=n9 listen=10.0.0.9:7001, true"
    })
    void aNodeJoinsIfItMustNotBootstrap(String given, boolean isJoining) {
        assertThat(config(given).settings().isJoining()).isEqualTo(isJoining);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            election-timout=2s                | --election-timout is no setting
            node=                             | --node is not set
            quota=1GiB                        | ServiceBuilder.quota for a service, or with RecipeQuota
            cluster=a/b                       | --cluster is not valid: A cluster name takes 1 to 64
            group=a/b                         | --group is not valid: A group name takes 1 to 64
            node=a/b                          | --node is not valid: A node id takes 1 to 64
            store-memory=31MiB                | --store-memory is not valid: The memory of the store takes 32 MiB
            store-memory=1025GiB              | --store-memory is not valid: The memory of the store takes 32 MiB
            node=n9                           | --members does not have this node, n9
            node=N1 strict-bootstrap=true     | --members does not have this node, N1
            raft.electionTimeout=2s           | is no setting of a node. Write --election-timeout
            election-timeout=200000d          | --election-timeout is not valid: 200000d is out of range
            snapshot-bytes=1.024              | '1.024' is no size
            members=n1=a:1,,n2=b:2            | --members is not valid: '' is no member
            members=n1=a:1,n2=a:1             | --members is not valid: Two members share
            members=n1=a:1,n2=http://b:2      | --members is not valid: 'http://b:2' is a URL
            members=n1=a:1,n2=b               | --members is not valid
            members=n1=a:1,n2=${PEER}         | has an unresolved placeholder
            directory=$HOME/data              | --directory is not valid: Only a shell
            join=ture                         | --join is not valid: 'ture' is neither
            election-timeout=30               | --election-timeout is not valid: '30' is no duration
            heartbeat=1s election-timeout=1s  | --heartbeat or --election-timeout is not valid
            snapshot-entries=100,000          | --snapshot-entries is not valid: '100,000' is no whole number
            batch-bytes=8MiB                  | --batch-bytes is not valid: --window-bytes takes 8388608
            watch-bytes=4GiB                  | --watch-bytes is not valid: 4GiB is out of range
            digest-entries=-1                 | --digest-entries is not valid
            background-bytes-per-second=1     | --background-bytes-per-second is not valid
            max-feature-level=-1              | --max-feature-level is not valid
            probation=1h                      | --probation is not valid: it takes 0, for none, or 1 s to 15 minutes
            probation=30                      | --probation is not valid: '30' is no duration
            hand-over-when-slow=maybe         | --hand-over-when-slow is not valid
            max-queue-time=1ms                | --max-queue-time is not valid: it takes 0, for no limit, or 50 ms
            segment-bytes=1                   | --segment-bytes is not valid
            connect-timeout=1ms               | --connect-timeout is not valid
            reconnect-backoff=2s              | --reconnect-backoff is not valid
            reconnect-backoff-max=1h          | --reconnect-backoff-max is not valid
            workers=0                         | --workers is not valid: it takes
            connections=0                     | --connections is not valid
            connection-memory=0               | --connection-memory is not valid
            unsafe-accept-plain=true          | --unsafe-accept-plain needs TLS
            """)
    void aWrongSettingIsNamed(String given, String expected) {
        assertThatThrownBy(() -> config(given).server(new Echo()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(expected);
    }

    @Test
    void onlyTheProbationTakesAZeroWithoutAUnit() {
        assertThat(config("probation=0").server(new Echo())).isNotNull();
        assertThatThrownBy(() -> config("timeout=0")).hasMessageContaining("'0' is no duration");
    }

    @Test
    void aNodeStartsFromAPropertiesFile(@TempDir Path directory) throws IOException {
        Properties file = new Properties();
        file.load(
                new StringReader(
                        "\uFEFFcluster = tally \r\nnode: n1 \r\nmembers = n1 = tcp://127.0.0.1:0\r\nlisten =\r\nsegment-bytes = 1 MB"));
        file.setProperty("directory", directory.toUri().toString());

        Mono<String> answer = Mono.usingWhen(
                NodeConfig.of(file).server(new Echo()).start(), node -> node.submit("hello"), RaftNode::close);

        StepVerifier.create(answer).expectNext("hello").expectComplete().verify(SOON);
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.map(one -> one.toFile().length()).max(Long::compare))
                    .contains((long) MIB);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/home/ann/my data",
                "/home/ann/my data  ",
                "file:/home/ann/my data",
                "file:///home/ann/my%20data/",
                "FILE://localhost/home/ann/my data",
                "~/my data",
                "file:~/my data"
            })
    void directoryIsTheOneThatWasMeant(String typed) {
        assertThat(DataDirectory.of(typed, "/home/ann")).isEqualTo(Path.of("/home/ann/my data"));
    }

    @Test
    void propertiesNeedNotBeStringsAndMayBeginWithAMarkedComment() throws IOException {
        Properties file = new Properties();
        file.load(new StringReader("\uFEFF# Raft\n" + LEAST.replace(' ', '\n')));
        file.put("join", true);
        file.put("election-timeout", Duration.ofSeconds(2));

        RaftSettings settings = NodeConfig.of(file).settings();

        assertThat(settings.isJoining()).isTrue();
        assertThat(settings.timing().electionTimeoutMin()).hasSeconds(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/var/lib/raft # on the fast disk", "C:\raftdata", "/var/${NODE}"})
    void aDirectoryThatWasNotMeantIsRefused(String typed) {
        assertThatThrownBy(() -> DataDirectory.of(typed, "/home/ann")).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data ", "${NODE}", "data #1"})
    void dataStayWhereAnEarlierReleasePutThem(String name, @TempDir Path directory) throws IOException {
        Path literal = Files.createDirectory(directory.resolve(name));

        assertThat(NodeConfig.of(Map.of("directory", literal.toString())).directory())
                .isEqualTo(literal);
    }

    /** The settings are separated by spaces; the last one of a name wins. */
    private static NodeConfig config(String more) {
        return NodeConfig.of(
                Pattern.compile("\\s+")
                        .splitAsStream(LEAST + " " + more)
                        .map(one -> one.split("=", 2))
                        .collect(Collectors.toMap(one -> one[0], one -> one[1], (first, last) -> last)),
                name -> "--" + name);
    }
}
