package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Nodes in this process, with real sockets and files. Old and new clusters have the same names and addresses. */
@ExtendWith(Quiet.class)
@Tag("slow")
class RestoredClusterTest {

    private static final String[] THREE = {"n1", "n2", "n3"};
    private static final String[] FIVE = {"n1", "n2", "n3", "n4", "n5"};

    private final Path root;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, RaftNode<Long, String, Long>> nodes = new TreeMap<>();
    private final Map<String, Ledger> ledgers = new TreeMap<>();
    private final RaftClient<Long, String, Long> client;

    RestoredClusterTest(@TempDir Path root) {
        this.root = root;
        Iterator<Integer> free = FreePorts.find(FIVE.length).iterator();
        for (String name : FIVE) {
            addresses.put(name, "127.0.0.1:" + free.next());
        }
        client = await(RSocketRaftClient.of(new Ledger(), "c")
                .seeds(address("n1"))
                .timeout(Duration.ofSeconds(50))
                .connect());
    }

    private String address(String name) {
        return Objects.requireNonNull(addresses.get(name));
    }

    private RaftNode<Long, String, Long> node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private static RaftSettings settings(String name, String... members) {
        return RaftSettings.of(spec -> (members.length == 0 ? spec.joining() : spec.members(members))
                .cluster("c")
                .node(name)
                .timing(Duration.ofMillis(50), Duration.ofMillis(300), Duration.ofMillis(900)));
    }

    private void start(String history, String name, String... members) {
        start(history, settings(name, members), members);
    }

    private void start(String history, RaftSettings settings, String... members) {
        String name = settings.node().value();
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(name));
        for (String peer : members) {
            transport = peer.equals(name) ? transport : transport.peer(peer, address(peer));
        }
        Ledger ledger = new Ledger();
        ledgers.put(name, ledger);
        nodes.put(
                name,
                await(RaftServer.of(ledger, settings)
                        .transport(transport)
                        .storage(RaftStorage.in(root.resolve(history + name))
                                .with(new StorageSettings(1 << 18))
                                .log())
                        .start()));
    }

    /** Restores on the first member. */
    private void restore(Backup backup, String history, String... members) {
        Backups.restore(backup, NodeId.of(members[0]), Members.of(members), root.resolve(history + members[0]), NONE);
    }

    /** As in release 0.2. */
    private void restoreAt(Instant moment, Backup backup, String name, String... members) {
        Backups.restore(backup, moment, settings(name, members), root.resolve("new" + name), NONE);
    }

    private Diagnosis awaitOtherCluster(String name) {
        return await(Flux.interval(Duration.ofMillis(20), Schedulers.parallel())
                .onBackpressureLatest()
                .map(tick -> node(name).diagnosis())
                .filter(diagnosis -> diagnosis.cause() == Diagnosis.Cause.OTHER_CLUSTER)
                .next());
    }

    private void startAll(String history, String... members) {
        for (String name : members) {
            start(history, name, members);
        }
    }

    private void stopAll() {
        await(Flux.fromIterable(nodes.values()).flatMap(RaftNode::close).count());
        nodes.clear();
    }

    @AfterEach
    void close() {
        await(client.close().thenReturn(true));
        stopAll();
    }

    private List<Long> entries(String name, long index) {
        await(node(name)
                .statuses()
                .filter(status -> status.lastApplied() >= index)
                .next());
        return List.copyOf(Objects.requireNonNull(ledgers.get(name)).entries);
    }

    private static void isCompacted(RaftClient<Long, String, Long> through, Change<Long> seen) {
        for (Mono<?> old : List.of(
                through.watch(seen.position()).next(),
                through.watch(seen.index() + 1).next())) {
            assertThatThrownBy(() -> await(old)).isInstanceOf(RaftException.Compacted.class);
        }
    }

    /** Reads first: a command that is sent into a dead connection has no known outcome after a restore. */
    private Change<Long> write(long entry) {
        await(client.read(""));
        return await(client.watch(await(client.submit(entry))).next());
    }

    @Test
    void backupUnderLoadIsRestoredIntoFiveNodes() {
        startAll("old", THREE);
        entries("n2", 1);
        assertThat(await(client.admin().transferLeadership(NodeId.of("n2")))).hasToString("n2");
        assertThatThrownBy(() -> await(client.admin().takeSnapshot(NodeId.of("n9"))))
                .isInstanceOf(RaftException.Rejected.class);
        Mono<Void> watcher = Mono.fromFuture(client.watch(1).then().toFuture());
        Flux<Long> load = Flux.range(0, Integer.MAX_VALUE)
                .flatMap(entry -> client.submit((long) entry), 16)
                .share();
        Disposable running = load.subscribe();
        long acknowledged = await(load.take(1000).reduce(Math::max));
        Backup backup = await(Backups.save(client.admin().takeBackup(NodeId.of("n3")), root.resolve("backup"), NONE));
        running.dispose();
        Change<Long> lost = write(-1);
        List<Change<Long>> saved = await(client.watch(1)
                .takeWhile(change -> change.index() <= backup.index())
                .collectList());
        assertThat(backup.index()).isBetween(acknowledged, lost.index() - 1);
        stopAll();

        restore(backup, "new", FIVE);
        startAll("new", FIVE);

        for (String name : FIVE) {
            assertThat(entries(name, 1))
                    .isEqualTo(saved.stream().map(Change::value).toList());
        }
        assertThatThrownBy(() -> await(watcher)).isInstanceOf(RaftException.Compacted.class);
        isCompacted(client, saved.get(saved.size() - 1));
        isCompacted(client, lost);
        ReadToken token = ReadToken.at(lost.index());
        assertThat(await(client.read("", ReadMode.local(token)))).isEqualTo(saved.size());
        await(client.submit(-2L));
        assertThat(await(client.watch(token.index() + 1).next()).value()).isEqualTo(-2);
        assertThat(await(client.read("", ReadMode.local(token)))).isGreaterThanOrEqualTo(saved.size());
    }

    @Test
    void membersThatWereAllRestoredWithOneMomentMayBeSetToJoin() {
        startAll("old", "n1");
        write(1);
        Backup backup = await(Backups.save(node("n1").admin().takeBackup(), root.resolve("backup"), NONE));
        stopAll();

        Instant moment = Instant.now();
        for (String name : THREE) {
            restoreAt(moment, backup, name, THREE);
            start("new", settings(name), THREE);
        }

        assertThat(entries("n3", write(2).index())).containsExactly(1L, 2L);
    }

    @Test
    void secondRestoreEndsSessionsAndPositionsOfTheFirstOnLaterMembersToo() {
        startAll("old", "n1");
        write(1);
        Backup backup = await(Backups.save(node("n1").admin().takeBackup(), root.resolve("backup"), NONE));
        stopAll();
        restore(backup, "first", "n1");
        startAll("first", "n1");
        Change<Long> ofFirst = write(2);
        stopAll();
        assertThat(await(RaftStorage.in(root.resolve("firstn1"))
                        .entries(1, Long.MAX_VALUE)
                        .map(entry -> entry.proposal().type())
                        .collectList()))
                .as("the client opens another session")
                .containsSubsequence(EntryType.OPEN_SESSION, EntryType.COMMAND);

        restore(backup, "second", "n1");
        startAll("second", "n1");
        long index = write(3).index();
        assertThat(await(client.admin().takeSnapshot())).isGreaterThanOrEqualTo(index);
        start("second", "n2");
        await(client.admin()
                .changeMembers(Members.of("n1", "n2").at("n2", address("n2")))
                .count());

        assertThat(entries("n2", index)).containsExactly(1L, 3L);
        isCompacted(node("n1"), ofFirst);
        isCompacted(node("n2"), ofFirst);
    }

    @Test
    void membersThatWereRestoredWithDifferentMomentsSaySo() {
        startAll("old", "n1");
        Backup backup = await(Backups.save(client.admin().takeBackup(), root.resolve("backup"), NONE));
        stopAll();
        Instant moment = Instant.now();
        restoreAt(moment, backup, "n1", "n1", "n2");
        restoreAt(moment.minusSeconds(1), backup, "n2", "n1", "n2");

        startAll("new", "n1", "n2");

        assertThat(awaitOtherCluster("n1").toString())
                .contains(
                        "restore",
                        await(node("n1").clusterIds().next()).toString(),
                        await(node("n2").clusterIds().next()).toString());
    }

    @Test
    void oneRestoredMemberDoesNotDisturbTheRunningCluster() {
        startAll("old", THREE);
        entries("n3", write(1).index());
        Backup backup = await(Backups.save(client.admin().takeBackup(), root.resolve("backup"), NONE));
        await(client.admin().transferLeadership(NodeId.of("n1")));
        await(node("n3").close().thenReturn(true));
        restoreAt(Instant.now(), backup, "n3", THREE);

        start("new", "n3", THREE);

        assertThat(awaitOtherCluster("n1").members()).containsExactly(NodeId.of("n3"));
        assertThat(entries("n2", write(2).index())).containsExactly(1L, 2L);
        assertThat(node("n1").status().problem()).isEmpty();
        assertThat(node("n2").status().problem()).isEmpty();
    }

    @Test
    void nodeThatWasRestoredForAllServesOnlyOnceTheOthersHaveLeftTheOldCluster() {
        startAll("old", THREE);
        write(1);
        Backup backup = await(Backups.save(client.admin().takeBackup(), root.resolve("backup"), NONE));
        await(node("n1").close().thenReturn(true));
        restore(backup, "new", THREE);

        start("new", "n1", THREE);

        assertThat(awaitOtherCluster("n1").sentence()).contains("[n2, n3] still run cluster");
        assertThat(entries("n2", write(2).index())).containsExactly(1L, 2L);
        assertThat(node("n1").status().leader()).isEmpty();

        for (String name : List.of("n2", "n3")) {
            await(node(name).close().thenReturn(true));
            start("new", name, THREE);
        }
        assertThat(entries("n1", await(node("n1").submit(3L)))).containsExactly(1L, 3L);
    }

    /** The survivor never got the entry that opened the old client's session. */
    @Test
    void clientFromBeforeAForcedRecoverySharesNoSessionWithANewOne() {
        startAll("old", THREE);
        entries("n3", await(node("n3").submit(1L)));
        await(node("n3").close().thenReturn(true));
        Change<Long> lost = write(2);
        stopAll();
        LostMajority.of(List.of(RaftStorage.in(root.resolve("oldn3")))).unsafeRecover(Members.of("n1", "n3"));
        start("old", "n3", THREE);
        start("new", "n1", THREE);

        long first = await(node("n3").submit(3L));
        await(node("n3").submit(4L));
        long last = write(5).index();

        assertThat(first).isGreaterThan(lost.index() + Integer.MAX_VALUE);
        assertThat(entries("n1", last)).containsExactly(1L, 3L, 4L, 5L);
        isCompacted(client, lost);
    }

    @Test
    void memberOfTheOldClusterStaysApart() {
        startAll("old", THREE);
        write(1);
        Backup backup = await(Backups.save(client.admin().takeBackup(), root.resolve("backup"), NONE));
        entries("n3", write(2).index());
        stopAll();
        restore(backup, "new", THREE);
        start("old", "n3", THREE);
        start("new", "n1", THREE);
        start("new", "n2", THREE);

        long index = await(node("n1").submit(3L));
        awaitOtherCluster("n3");
        assertThat(Era.of(node("n3").status().term()).number()).isZero();
        assertThat(node("n3").status().lastIndex()).isLessThan(100);

        await(node("n3").close().thenReturn(true));
        start("new", "n3", THREE);
        assertThat(entries("n3", index)).containsExactly(1L, 3L);
    }

    @Test
    void backupThatIsRestoredOnEveryMemberServesOnOnlyOne() {
        startAll("old", "n1");
        write(1);
        Backup backup = await(Backups.save(client.admin().takeBackup(), root.resolve("backup"), NONE));
        stopAll();
        for (String name : THREE) {
            Backups.restore(backup, NodeId.of(name), Members.of(THREE), root.resolve("new" + name), NONE);
        }

        start("new", "n3", THREE);
        await(node("n3").submit(2L));
        stopAll();
        start("new", "n2", THREE);
        await(node("n2").submit(2L));
        start("new", "n1", THREE);
        start("new", "n3", THREE);

        assertThat(awaitOtherCluster("n1").sentence()).contains("was also restored", "has taken no writes");
        assertThat(node("n1").status().leader()).isEmpty();
        assertThat(awaitOtherCluster("n3").sentence())
                .as("of two that have got equally far, the one with the first name goes on")
                .contains("was also restored", "It has led since");
        await(node("n2").submit(3L));
    }
}
