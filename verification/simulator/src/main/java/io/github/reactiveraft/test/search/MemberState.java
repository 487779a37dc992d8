package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Ballot;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * One member between two steps: its core, and what the runtime keeps around that.
 *
 * @param writes the unfinished writes, the oldest one first
 * @param ballots the votes that were granted to the present role
 * @param fetching the snapshot that the member is fetching, or null
 */
record MemberState(
        CoreRecording recording,
        RaftView view,
        Disk disk,
        List<Write> writes,
        SortedMap<NodeId, Ballot> ballots,
        @Nullable Fetch fetching) {

    /** A write, as the states that the disk goes through, and the answers that wait for it. */
    record Write(List<Disk> stages, List<Message> answers) {

        Disk result() {
            return stages.get(stages.size() - 1);
        }
    }

    record Fetch(SnapshotMeta snapshot, List<Entry> covered) {}

    static MemberState start(NodeId self, Disk disk) {
        CoreRecording recording = CoreRecording.start(self, disk);
        return new MemberState(
                recording, recording.replay().view(), disk, List.of(), Collections.emptySortedMap(), null);
    }

    NodeId name() {
        return view.self();
    }

    boolean isLeader() {
        return view.role() == Role.LEADER;
    }

    /** What the member has in memory, which is what its disk will have after all writes. */
    Disk memory() {
        return writes.isEmpty() ? disk : writes.get(writes.size() - 1).result();
    }

    List<Entry> log() {
        return memory().log();
    }

    long term() {
        return memory().hardState().term();
    }
}
