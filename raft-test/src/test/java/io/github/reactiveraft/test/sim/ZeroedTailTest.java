package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Two members acknowledge commands while the third is down. One of the two loses the end of its log, and then meets
 * only the third. They must elect nobody.
 */
@ExtendWith(Quiet.class)
class ZeroedTailTest {

    private final SimCluster<Long, String, Long> cluster = SimCluster.of(
            Sum::new,
            spec -> spec.nodes(3).seed(7).disks(StorageSettings.defaults().withSegmentBytes(64 * 1024)));
    private final int leader;
    private final int damaged;
    private final int behind;
    private int commandCount;

    ZeroedTailTest() {
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(10));
        leader = IntStream.range(0, 3).filter(cluster::isLeader).findFirst().orElseThrow();
        damaged = (leader + 1) % 3;
        behind = (leader + 2) % 3;
        cluster.kill(behind);
    }

    @Test
    void lastCommandIsSafeASecondAfterTheWritesHaveStopped() throws IOException {
        submit();
        int end = endOfLog();
        submit();
        cluster.advance(Duration.ofMillis(1_100));

        requireNothingIsLostFrom(end);
    }

    @Test
    void commandIsSafeAfterASecondWhileTheWritesGoOn() throws IOException {
        keepWriting(30);
        int end = endOfLog();
        submit();
        keepWriting(11);

        requireNothingIsLostFrom(end);
    }

    @Test
    void busyLogIsRecordedOnceASecondAndAnIdleOneNever() {
        Set<ByteBuffer> records = new HashSet<>();
        for (int tenth = 0; tenth < 50; tenth++) {
            keepWriting(1);
            records.add(ByteBuffer.wrap(disk().sector("last-sync", 0)));
        }
        cluster.advance(Duration.ofSeconds(2));
        long after = disk().forceCount();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(records).hasSizeBetween(5, 6);
        assertThat(disk().forceCount()).isEqualTo(after);
    }

    private void requireNothingIsLostFrom(int position) throws IOException {
        cluster.powerCut(leader);
        cluster.powerCut(damaged);
        try (DiskFile file = disk().open(segment(), false)) {
            AtomicFile.fillWithZeros(file, position, file.size());
        }
        cluster.checks().onDamaged(cluster.id(damaged));

        cluster.boot(damaged);
        cluster.boot(behind);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(IntStream.range(0, 3)).noneMatch(cluster::isLeader);

        cluster.boot(leader);
        await(() -> IntStream.range(0, 3).allMatch(node -> cluster.applied(node).size() == commandCount));
    }

    private void keepWriting(int count) {
        for (int each = 0; each < count; each++) {
            cluster.submit(leader, (long) ++commandCount);
            cluster.advance(Duration.ofMillis(100));
        }
    }

    private void submit() {
        cluster.submit(leader, (long) ++commandCount);
        await(() -> cluster.applied(leader).size() == commandCount);
    }

    private int endOfLog() throws IOException {
        byte[] bytes = AtomicFile.read(disk(), segment(), Integer.MAX_VALUE).array();
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private CrashDisk disk() {
        return cluster.disk(damaged).disk();
    }

    private String segment() {
        return Segment.inOrder(disk().names("")).get(0);
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, Duration.ofSeconds(20))).isTrue();
    }
}
