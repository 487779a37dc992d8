package io.github.reactiveraft.test.search;

import static io.github.reactiveraft.test.search.Names.A;
import static io.github.reactiveraft.test.search.Names.B;
import static io.github.reactiveraft.test.search.Names.C;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.AppendRequests;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists everything that the streams, the disk, clients and operators can do to a member next. */
final class Actions {

    private static final List<Membership> VOTER_SETS = List.of(
            Names.voters(A, B, C),
            Names.voters(A, B),
            Names.voters(A, C),
            Names.voters(B, C),
            Names.voters(A),
            Names.voters(B),
            Names.voters(C));

    private final MemberState member;
    private final RaftView view;
    private final List<Action> actions = new ArrayList<>();

    private Actions(MemberState member) {
        this.member = member;
        this.view = member.view();
    }

    /** Everything but the arrival of a message. */
    static List<Action> of(MemberState member, Bounds bounds) {
        Actions all = new Actions(member);
        all.addStorage();
        if (member.isLeader()) {
            all.addReplication();
            all.addLeadership();
        } else {
            all.addElection(bounds);
        }
        return all.actions.stream()
                .filter(action -> action.cost() == null || bounds.count(action.cost()) > 0)
                .toList();
    }

    /**
     * Without pre-votes, the contact with the leader lapses right after each message. That halves a follower's states,
     * and a vote that it would have refused is like a request that was lost.
     */
    static Action receive(Message message, Bounds bounds) {
        return new Action(null, () -> "receives from " + message.from() + ": " + ScheduleText.of(message), driver -> {
            driver.receive(message);
            if (bounds.count(Limit.PREVOTES) == 0) {
                driver.lapseContact();
            }
        });
    }

    private void addStorage() {
        for (int i = 1; i <= member.writes().size(); i++) {
            int count = i;
            actions.add(new Action(
                    null,
                    i == 1 ? "finishes a write" : "finishes " + i + " writes",
                    driver -> driver.finishWrites(count)));
        }
        for (Disk left : member.writes().isEmpty()
                ? List.of(member.disk())
                : member.writes().get(0).stages()) {
            actions.add(new Action(Limit.CRASHES, "crashes and restarts", driver -> driver.restart(left)));
        }
        if (member.fetching() != null) {
            actions.add(new Action(null, "has fetched the snapshot", MemberDriver::stageSnapshot));
        }
        for (long index = view.commitIndex(); index > view.log().base().index(); index--) {
            SnapshotMeta snapshot = new SnapshotMeta(
                    view.log().idAt(index), 0, view.memberships().at(index));
            add(Limit.SNAPSHOTS, "takes a snapshot", new Event.SnapshotTaken(snapshot, index + 1));
        }
    }

    private void addElection(Bounds bounds) {
        actions.add(new Action(Limit.ELECTIONS, "times out and wins the pre-vote", MemberDriver::winPreVote));
        add(Limit.PREVOTES, "times out", new Event.ElectionTimeout(view.epoch()));
        if (view.role() != Role.FOLLOWER) {
            EntryId last = view.log().lastEntry();
            addRequest(
                    view.role() == Role.CANDIDATE
                            ? new RaftRequest.RequestVote(view.term(), view.self(), last, view.isHandover())
                            : new RaftRequest.PreVote(view.term() + 1, view.self(), last),
                    List.of());
            add(
                    null,
                    "counts its votes",
                    new Event.BallotClosed(
                            view.epoch(), List.copyOf(member.ballots().values())));
        } else if (bounds.count(Limit.PREVOTES) > 0) {
            actions.add(new Action(null, "loses contact with the leader", MemberDriver::lapseContact));
        }
    }

    /** Any nextIndex with any number of entries, which includes whatever a replication pipeline would choose. */
    private void addReplication() {
        EntryBatch log = Entry.encode(member.log(), view.log().base().index());
        for (long next = view.log().lastIndex() + 1; next > view.log().base().index(); next--) {
            for (long last = next - 1; last <= view.log().lastIndex(); last++) {
                addRequest(
                        AppendRequests.cut(view, next, log.upTo(last), Integer.MAX_VALUE, Integer.MAX_VALUE),
                        List.of());
            }
        }
        SnapshotMeta snapshot = member.disk().snapshot();
        if (snapshot != null) {
            addRequest(
                    new RaftRequest.InstallSnapshot(view.term(), view.self(), snapshot, 1),
                    member.disk().covered());
        }
    }

    private void addLeadership() {
        add(Limit.COMMANDS, "accepts a command", new Event.Proposed(List.of(Entry.COMMAND), 0));
        add(Limit.READS, "begins a read", new Event.ReadsAsked());
        add(null, "steps down", new Event.QuorumLost(view.epoch()));
        add(null, "gives up the transfer", new Event.HandoverLapsed(view.epoch()));
        for (NodeId peer : Names.peersOf(view.self())) {
            add(Limit.TRANSFERS, "begins a transfer to " + peer, new Event.HandoverAsked(peer));
        }
        // Unsafe changes are proposed too, because it is the core's job to ignore them.
        for (Membership next : VOTER_SETS) {
            addChange(next);
            if (!next.voters().equals(view.membership().voters())) {
                addChange(Names.joint(view.membership(), next));
            }
        }
    }

    private void addChange(Membership next) {
        add(Limit.CHANGES, "changes the voters", new Event.MembershipProposed(view.epoch(), next));
    }

    private void addRequest(RaftRequest body, List<Entry> covered) {
        for (NodeId peer : Names.peersOf(view.self())) {
            Message request = new Message.Request(view.self(), peer, view.term(), view.readRound(), body, covered);
            actions.add(new Action(
                    null, () -> "sends to " + peer + ": " + ScheduleText.of(request), driver -> driver.send(request)));
        }
    }

    private void add(@Nullable Limit cost, String text, Event event) {
        actions.add(new Action(cost, text, driver -> driver.step(event)));
    }
}
