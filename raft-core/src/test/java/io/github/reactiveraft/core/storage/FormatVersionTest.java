package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Release 0.1 opens a directory until the members change, and refuses it from then on. */
class FormatVersionTest {

    private static final Membership CHANGED =
            new Membership(new TreeSet<>(List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n4"))));

    @TempDir
    Path directory;

    @BeforeEach
    void write() {
        GoldenFiles.write(directory);
    }

    private static LogWrite entry(long index, EntryType type) {
        Proposal proposal = type == EntryType.MEMBERSHIP ? Proposal.membership(CHANGED) : Proposal.noop();
        return new LogWrite(
                null, 0, EntryBatch.encode(index, 3, 1_700_000_000_100L, List.of(Proposal.noop(), proposal)));
    }

    private int version() throws IOException {
        return version(directory);
    }

    private static int version(Path where) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(where.resolve("identity")))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt(8);
    }

    @Test
    void versionIsRaisedByTheFirstMembershipOnly() throws IOException {
        LogStorage storage = RaftStorage.in(directory).log();
        storage.open(GoldenFiles.IDENTITY);

        storage.write(List.of(entry(7, EntryType.NOOP)));
        assertThat(version()).isEqualTo(1);
        storage.write(List.of(entry(9, EntryType.NOOP), entry(11, EntryType.MEMBERSHIP)));
        assertThat(version()).isEqualTo(2);
        Files.delete(directory.resolve("identity"));
        storage.write(List.of(entry(13, EntryType.MEMBERSHIP)));
        assertThat(directory.resolve("identity")).doesNotExist();
        storage.close();
    }

    @Test
    void directoryOfVersion2IsOpenedAsBefore() throws IOException {
        LogStorage storage = RaftStorage.in(directory).log();
        storage.open(GoldenFiles.IDENTITY);
        storage.write(List.of(entry(7, EntryType.MEMBERSHIP)));
        storage.close();

        LogStorage again = RaftStorage.in(directory).log();
        assertThat(again.open(GoldenFiles.IDENTITY).membership()).isEqualTo(GoldenFiles.IDENTITY.founders());
        assertThat(again.read(8, 1_000).membership(8)).isEqualTo(CHANGED);
        again.close();
        assertThat(version()).isEqualTo(2);
    }

    @Test
    void nodeThatJoinsHasVersion2FromItsFirstStart() throws IOException {
        StorageIdentity initialMember = GoldenFiles.IDENTITY;
        StorageIdentity joining = new StorageIdentity(
                initialMember.cluster(),
                initialMember.group(),
                initialMember.node(),
                Membership.NONE,
                7,
                initialMember.entryBytes());
        Path joined = directory.resolve("joined");
        for (int start = 1; start <= 2; start++) {
            LogStorage storage = RaftStorage.in(joined).log();
            assertThat(storage.open(joining).membership()).isEqualTo(Membership.NONE);
            storage.close();
        }

        assertThat(version(joined)).isEqualTo(2);
        LogStorage corrected = RaftStorage.in(joined).log();
        assertThat(corrected.open(initialMember).membership())
                .as("nothing was stored yet")
                .isEqualTo(initialMember.founders());
        corrected.close();
        LogStorage founded = RaftStorage.in(directory).log();
        assertThat(founded.open(joining).membership()).as("a founder stays one").isEqualTo(initialMember.founders());
        founded.close();
    }

    @Test
    void entryWithAClusterIdAndTheIdItselfNeedVersion3() throws IOException {
        ClusterIdentity cluster = ClusterIdentity.of(ClusterId.of(1, 2));
        LogStorage storage = RaftStorage.in(directory).log();
        long next = storage.open(GoldenFiles.IDENTITY).lastIndex() + 1;
        storage.write(List.of(
                new LogWrite(null, 0, EntryBatch.encode(next, 7, 0, List.of(Proposal.membership(CHANGED, cluster))))));
        storage.close();
        Path empty = directory.resolve("empty");
        LogStorage bound = RaftStorage.in(empty).log();
        bound.open(GoldenFiles.IDENTITY);
        bound.clusterIdentity().orElseThrow().write(cluster);
        bound.close();

        assertThat(version()).isEqualTo(3);
        assertThat(version(empty)).isEqualTo(3);
    }

    @Test
    void membershipWithoutRoomForTheNewVersionIsRepeatedWhenThereIsSome() throws IOException {
        QuotaDisk disk = new QuotaDisk(new SystemDisk(directory));
        LogStorage storage = RaftStorage.on(disk).log();
        storage.open(GoldenFiles.IDENTITY);

        disk.leave(10);
        assertThatThrownBy(() -> storage.write(List.of(entry(7, EntryType.MEMBERSHIP))))
                .isInstanceOfSatisfying(
                        StorageException.class, e -> assertThat(e.reason()).isEqualTo(Reason.FULL));
        assertThat(version()).isEqualTo(1);
        disk.leave(10_000);
        storage.write(List.of(entry(7, EntryType.MEMBERSHIP)));
        assertThat(version()).isEqualTo(2);
        storage.close();
    }
}
