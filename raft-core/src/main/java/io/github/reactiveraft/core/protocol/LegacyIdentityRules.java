package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event.MembershipReported;
import io.github.reactiveraft.core.protocol.compat.FirstContactRules;
import io.github.reactiveraft.core.protocol.compat.LocalState;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a cluster that has no id yet, because an earlier release bootstrapped it. Its membership need not name
 * directories, so each node relies on those that it has met. {@link FirstContactRules} has the checks of senders.
 */
final class LegacyIdentityRules {

    private final NodeState state;
    private final FirstContactRules firstContact = new FirstContactRules();

    LegacyIdentityRules(NodeState state) {
        this.state = state;
    }

    @Nullable
    Refused candidateRefusal(Sender from, long term, EntryId lastEntry) {
        return firstContact.candidateRefusal(own(), from, term, lastEntry);
    }

    @Nullable
    Refused leaderRefusal(Sender from, long term) {
        return firstContact.leaderRefusal(own(), from, term);
    }

    boolean accepts(Sender from) {
        return firstContact.refusal(own(), from) == null;
    }

    void onMembershipReported(MembershipReported event) {
        firstContact.onMembershipReported(own(), event.from(), event.committed(), event.membership());
    }

    void addRelative(NodeId node) {
        firstContact.addRelative(node);
    }

    /**
     * Another directory under a known name is recorded only when its admission is committed.
     *
     * <p>Otherwise: A appends an entry that re-adds C with a new directory, and B records that directory. The next
     * leader truncates the entry. B now takes the new directory for the former C, and refuses the real one.
     */
    boolean isWorthRecording(Sender from) {
        Incarnation known = state.hardState().incarnations().get(from.node());
        if (known == null || known.drawn() == from.incarnation().drawn()) {
            return true;
        }
        long admittedAt = state.memberships().admittedAt(from.node());
        boolean isNamed =
                state.membership().dataOf(from.node()) == from.incarnation().drawn();
        boolean isAdmissionCommitted = admittedAt <= state.commitment().knownIndex()
                || admittedAt < state.memberships().index();
        return isNamed && isAdmissionCommitted;
    }

    /**
     * Names the directories of the initial members in the step that begins a joint membership.
     *
     * <p>Otherwise: D becomes a voter without having met B. B loses its disk, and D counts the vote of the empty B.
     */
    Membership withKnownDirectories(Membership now, Membership next) {
        if (now.isJoint() || !next.isJoint()) {
            return next;
        }
        SortedMap<NodeId, Member> members = new TreeMap<>(next.members());
        members.replaceAll((node, member) -> member.data() != 0 ? member : member.withData(recordedDirectory(node)));
        return new Membership(next.voters(), next.outgoing(), members, next.target());
    }

    /**
     * Whether a learner's directory is on disk here, so that it may become a voter.
     *
     * <p>Otherwise: A promotes D, and crashes before it has recorded D's directory. D loses its disk, and A takes the
     * empty D for the voter.
     */
    boolean isKnown(NodeId learner) {
        long named = state.membership().dataOf(learner);
        long recorded = recordedDirectory(learner);
        boolean isRecorded = recorded != 0 && (named == 0 || named == recorded);
        boolean hasAnsweredAsNamed = named != 0 && state.commitment().matchIndex(learner) > 0;
        return isRecorded || hasAnsweredAsNamed;
    }

    /** A voter whose directory is not named yet may get the one with which this node has met it. */
    boolean mayName(NodeId voter, long directory) {
        return !state.binding().hasId() && directory == recordedDirectory(voter);
    }

    /** A member's directory id, as this node cannot forget it any more; 0 if it is not known. */
    private long recordedDirectory(NodeId node) {
        if (node.equals(state.self())) {
            return state.binding().directory();
        }
        Incarnation known = state.durableHardState().incarnations().get(node);
        return known == null ? 0 : known.drawn();
    }

    private LocalState own() {
        return new LocalState(
                state.self(),
                state.term(),
                state.lastKnownEntry(),
                state.membership(),
                state.hardState().incarnations(),
                state.commitment().knownIndex());
    }
}
