package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the golden directory of format version 2 holds: entries that change the members, and a snapshot with changed
 * ones. Run {@link #main} with a new directory when a new format version comes.
 */
final class GoldenMemberships {

    private static final Member KNOWN = new Member("n4.example:7000", 0x7EDC_BA98L);

    /** From the initial members to n1 and n4. */
    static final Membership JOINT = new Membership(
            voters("n1", "n4"), GoldenFiles.IDENTITY.founders().voters(), members("n1", "n2", "n3", "n4"), null);

    /** With n2 as a learner. */
    static final Membership CHANGED = new Membership(voters("n1", "n4"), members("n1", "n2", "n4"));

    static final EntryBatch LOG = EntryBatch.join(List.of(
            EntryBatch.encode(1, 1, 1_700_000_000_001L, List.of(Proposal.noop())),
            change(2, JOINT),
            change(3, CHANGED),
            change(4, CHANGED.towards(new Membership(voters("n4"), members("n4"))))));

    static final SnapshotMeta SNAPSHOT = new SnapshotMeta(new EntryId(1, 3), LOG.timestamp(3), CHANGED);

    private GoldenMemberships() {}

    public static void main(String[] args) {
        write(Path.of(args[0]));
    }

    private static NavigableSet<NodeId> voters(String... names) {
        NavigableSet<NodeId> voters = new TreeSet<>();
        Stream.of(names).map(NodeId::of).forEach(voters::add);
        return voters;
    }

    private static NavigableMap<NodeId, Member> members(String... names) {
        NavigableMap<NodeId, Member> members = new TreeMap<>();
        voters(names).forEach(name -> members.put(name, name.equals(NodeId.of("n4")) ? KNOWN : Member.UNKNOWN));
        return members;
    }

    static EntryBatch change(long index, Membership membership) {
        Proposal proposal = Proposal.membership(membership);
        return EntryBatch.encode(index, 1, 1_700_000_000_000L + index, List.of(proposal));
    }

    static void write(Path directory) {
        LogStorage storage =
                RaftStorage.in(directory).with(new StorageSettings(4096)).log();
        storage.open(GoldenFiles.IDENTITY);
        storage.write(List.of(new LogWrite(GoldenFiles.STATE, 0, LOG)));
        storage.prepareAhead();
        takeSnapshot(storage);
        storage.close();
    }

    static void takeSnapshot(LogStorage storage) {
        SnapshotWriter writer = storage.snapshots().create(SNAPSHOT);
        writer.write(GoldenFiles.STATE_BYTES.buffer());
        writer.finish();
        storage.write(List.of(
                new LogWrite(null, new SnapshotAdoption(SNAPSHOT, EntryId.NONE, false), 0, EntryBatch.empty())));
        storage.prepareAhead();
    }
}
