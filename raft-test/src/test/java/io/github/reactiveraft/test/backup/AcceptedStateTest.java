package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** Follows "Accept another state" of the manual, with members that replay from different snapshots. */
@ExtendWith(Quiet.class)
@Tag("slow")
class AcceptedStateTest {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");
    private static final int ON = 10_000;

    private final List<Integer> ports = FreePorts.find(NAMES.size());
    private final List<RaftNode<Long, String, Long>> nodes = new ArrayList<>();

    private static final class Strict extends Sum {

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            return super.apply(delta > 10 ? 0 : delta, context);
        }
    }

    @Test
    void allMembersGetTheStateOfOne(@TempDir Path root) {
        Path old = root.resolve("old");
        startAll(old, Sum::new, ON);
        await(nodes.get(0).submit(5L).then(nodes.get(0).submit(50L)));
        assertThat(sums()).containsOnly(55L);
        await(nodes.get(2).admin().takeSnapshot());

        startAll(old, Strict::new, 0);
        assertThat(sums()).containsExactly(5L, 5L, 55L);
        Backup backup = await(Backups.save(nodes.get(0).admin().takeBackup(), root.resolve("backup"), NONE));
        stopAll();
        Path restored = root.resolve("restored");
        Backups.restore(backup, NodeId.of("n1"), Members.of("n1", "n2", "n3"), restored.resolve("n1"), NONE);
        startAll(restored, Strict::new, ON);

        assertThat(sums()).containsExactly(5L, 5L, 5L);
    }

    private List<Long> sums() {
        return await(Flux.fromIterable(nodes).concatMap(node -> node.read("")).collectList());
    }

    private void startAll(Path root, Supplier<Sum> release, int digestEntryCount) {
        stopAll();
        NAMES.forEach(name -> nodes.add(start(name, root.resolve(name), release.get(), digestEntryCount)));
        await(Flux.fromIterable(nodes)
                .flatMap(node -> node.statuses()
                        .filter(status -> status.lastApplied() > 0)
                        .next())
                .count());
    }

    private RaftNode<Long, String, Long> start(String name, Path directory, Sum machine, int digestEntryCount) {
        RaftSettings settings = RaftSettings.of(
                spec -> spec.cluster("c").node(name).members("n1", "n2", "n3").digests(digestEntryCount));
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(name));
        for (String peer : NAMES) {
            transport = peer.equals(name) ? transport : transport.peer(peer, address(peer));
        }
        return await(RaftServer.of(machine, settings)
                .transport(transport)
                .storage(RaftStorage.in(directory)
                        .with(new StorageSettings(4_096))
                        .log())
                .warmUp(false)
                .start());
    }

    private String address(String name) {
        return "127.0.0.1:" + ports.get(NAMES.indexOf(name));
    }

    @AfterEach
    void stopAll() {
        await(Flux.fromIterable(nodes).flatMap(RaftNode::close).count());
        nodes.clear();
    }
}
