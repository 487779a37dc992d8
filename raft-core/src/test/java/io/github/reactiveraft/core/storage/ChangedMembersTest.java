package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged log can be repaired if there are other members now, whoever founded the cluster. */
class ChangedMembersTest {

    private static final Membership THREE = GoldenFiles.IDENTITY.founders();
    private static final Membership ONE = GoldenFiles.alone().founders();

    @TempDir
    Path directory;

    /** Changes the members behind entries 1 to 6, and then damages one of the first three. */
    private void writeAndDamage(StorageIdentity initialMember, Membership changed) throws IOException {
        GoldenFiles.write(directory, initialMember);
        LogStorage storage = RaftStorage.in(directory).log();
        storage.open(initialMember);
        Proposal change = Proposal.membership(changed);
        storage.write(List.of(new LogWrite(null, 0, EntryBatch.encode(7, 3, 1_700_000_000_007L, List.of(change)))));
        storage.close();
        Files.delete(directory.resolve("snapshot-0000000000000000003-0000000000000000005.snap"));
        DirectoryBytes.flip(directory.resolve("segment-0000000001-0000000000000000001.log"), 1_000);
    }

    @Test
    void initialMemberThatWasAloneStartsRecoveringOnceThereAreOthers() throws IOException {
        writeAndDamage(GoldenFiles.alone(), THREE);

        assertThat(RaftStorage.in(directory).inspect().verdict()).isEqualTo(StorageVerdict.DOUBTFUL);
        assertThat(RaftStorage.in(directory).log().open(GoldenFiles.alone()).isDoubtful())
                .isTrue();
    }

    /** That voter can have all that this log has lost. */
    @Test
    void learnerStartsRecoveringThoughOnlyOneOtherMemberVotes() throws IOException {
        SortedSet<NodeId> other = new TreeSet<>(THREE.voters());
        other.remove(GoldenFiles.IDENTITY.node());
        other.remove(other.last());
        writeAndDamage(GoldenFiles.IDENTITY, new Membership(other, THREE.members()));

        assertThat(RaftStorage.in(directory).inspect().verdict()).isEqualTo(StorageVerdict.DOUBTFUL);
        assertThat(RaftStorage.in(directory).log().open(GoldenFiles.IDENTITY).isDoubtful())
                .isTrue();
    }

    @Test
    void memberThatIsLeftAloneRefusesToStart() throws IOException {
        writeAndDamage(GoldenFiles.IDENTITY, ONE);

        assertThat(RaftStorage.in(directory).inspect().verdict()).isEqualTo(StorageVerdict.CORRUPT);
        assertThatThrownBy(() -> RaftStorage.in(directory).log().open(GoldenFiles.IDENTITY))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("is damaged at byte 87");
    }
}
