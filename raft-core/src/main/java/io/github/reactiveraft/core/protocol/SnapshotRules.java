package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Effect.Fetch;
import io.github.reactiveraft.core.protocol.Effect.NotAdopted;
import io.github.reactiveraft.core.protocol.Event.InstallReceived;
import io.github.reactiveraft.core.protocol.Event.SnapshotStaged;
import io.github.reactiveraft.core.protocol.Event.SnapshotTaken;
import org.jspecify.annotations.Nullable;

/**
 * Decides which snapshots a node adopts (§7). A leader's snapshot covers only committed entries. A node needs it only
 * if its log lacks the snapshot's last entry; then nothing later in that log is worth keeping either.
 */
final class SnapshotRules {

    private final NodeState state;
    private final RoleTransitions roles;
    private final FollowerRules follower;

    SnapshotRules(NodeState state, RoleTransitions roles, FollowerRules follower) {
        this.state = state;
        this.roles = roles;
        this.follower = follower;
    }

    /** Follows the sender as for AppendEntries. Fetches the snapshot only if the log does not reach that far. */
    void onInstallSnapshot(InstallReceived event) {
        InstallSnapshot request = event.request();
        if (follower.follows(event.rpcId(), event.from(), refusal(event), request.term(), request.leader())) {
            state.reply(event.rpcId(), install(event.from(), request));
        }
    }

    private RaftResponse install(Sender from, InstallSnapshot request) {
        SnapshotMeta snapshot = request.snapshot();
        if (isNeeded(snapshot)) {
            state.stepEffects().add(new Fetch(from, snapshot, request.byteCount()));
            return new SnapshotWanted(state.term());
        }
        state.commitment().learn(snapshot.index());
        return follower.matching(snapshot.index());
    }

    private @Nullable Refused refusal(InstallReceived event) {
        InstallSnapshot request = event.request();
        Refused refusal = follower.refusal(event.from(), request.leader(), request.term());
        if (refusal != null || request.term() < state.term()) {
            return refusal;
        }
        EntryId last = request.snapshot().lastIncluded();
        long committed = state.commitment().knownIndex();
        boolean isCommitted = last.index() <= committed;
        return isCommitted && !LogMatching.contains(state.log(), last) ? FollowerRules.contradiction(committed) : null;
    }

    /**
     * Adopts a fetched snapshot, unless the log has caught up meanwhile or this node leads. A candidate gives up,
     * because its votes were granted for another log, and would now be counted by the snapshot's membership.
     */
    void onSnapshotStaged(SnapshotStaged event) {
        if (state.role() != Role.LEADER && isNeeded(event.snapshot())) {
            roles.becomeFollower();
            state.startBehind(event.snapshot());
        } else {
            state.stepEffects().add(new NotAdopted(event.snapshot(), false));
        }
    }

    /**
     * A snapshot replaces the whole log, so it is needed exactly if the log lacks its last entry.
     *
     * <p>If it replaced a log that matches: B fetches a snapshot up to 1/5. Meanwhile it gets the entries up to 1/6,
     * and A commits 1/6 with its copy. B adopts the snapshot and so drops 1/6. Now B and C can elect a leader without
     * it.
     *
     * <p>If a log were kept because it is long enough: C has 1/5 from its time as leader, and is offered a snapshot up
     * to 2/5. It learns that index 5 is committed, and applies 1/5.
     */
    private boolean isNeeded(SnapshotMeta snapshot) {
        return snapshot.index() > state.commitment().knownIndex()
                && !LogMatching.contains(state.log(), snapshot.lastIncluded());
    }

    /** Removes the log that the snapshot covers, except for entries to keep. Ignored if a later one was adopted. */
    void onSnapshotTaken(SnapshotTaken event) {
        SnapshotMeta snapshot = event.snapshot();
        if (snapshot.index() > state.log().base().index()) {
            long baseIndex = Math.min(snapshot.index(), Math.max(0, event.keepFrom() - 1));
            state.compact(snapshot, baseIndex);
        } else {
            state.stepEffects().add(new NotAdopted(snapshot, true));
        }
    }
}
