package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Ballot;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftCore;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.test.search.MemberState.Fetch;
import io.github.reactiveraft.test.search.Message.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays the runtime's part for one action of one member: gives events to the real core, and carries out its effects.
 */
final class MemberDriver {

    private final List<MemberState.Write> writes;
    private final SortedMap<NodeId, Ballot> ballots;
    private final List<Message> sent = new ArrayList<>();
    private final List<Effect> observed = new ArrayList<>();

    private CoreRecording recording;
    private RaftCore core;
    private Disk disk;
    private @Nullable Fetch fetching;
    private @Nullable Request request;

    MemberDriver(MemberState member) {
        this.recording = member.recording();
        this.core = recording.replay();
        this.disk = member.disk();
        this.writes = new ArrayList<>(member.writes());
        this.ballots = new TreeMap<>(member.ballots());
        this.fetching = member.fetching();
    }

    MemberState state() {
        return new MemberState(recording, core.view(), disk, List.copyOf(writes), ballots, fetching);
    }

    /** Everything that the member's future depends on. The events that led here are not part of it. */
    List<Object> contents() {
        return List.of(core, disk, writes, ballots, Stream.ofNullable(fetching).toList());
    }

    List<Message> sent() {
        return sent;
    }

    /** The effects that {@link History} follows. */
    List<Effect> observed() {
        return List.copyOf(observed);
    }

    void send(Message message) {
        sent.add(message);
    }

    void lapseContact() {
        step(new Event.ContactLapsed(core.view().epoch()));
    }

    /** This leaves out no election, but all that can happen to a pre-candidate; {@link Limit#PREVOTES} has that. */
    void winPreVote() {
        step(new Event.ElectionTimeout(core.view().epoch()));
        if (core.view().role() == Role.PRE_CANDIDATE) {
            List<Ballot> granted = Names.peersOf(recording.self()).stream()
                    .map(peer -> new Ballot(Names.sender(peer), 0, true))
                    .toList();
            step(new Event.BallotClosed(core.view().epoch(), granted));
        }
    }

    void finishWrites(int count) {
        for (int i = 0; i < count; i++) {
            MemberState.Write write = writes.remove(0);
            disk = write.result();
            sent.addAll(write.answers());
        }
        step(new Event.Persisted(recording.finishedWrites() + count));
    }

    void finishAllWrites() {
        while (!writes.isEmpty()) {
            finishWrites(1);
        }
    }

    void stageSnapshot() {
        step(new Event.SnapshotStaged(Objects.requireNonNull(fetching).snapshot()));
        fetching = null;
    }

    void restart(Disk left) {
        disk = left;
        writes.clear();
        ballots.clear();
        fetching = null;
        recording = CoreRecording.start(recording.self(), left);
        core = recording.replay();
    }

    void receive(Message message) {
        if (message instanceof Request received) {
            request = received;
            step(eventOf(Names.sender(message.from()), received.body()));
        } else if (message instanceof Message.Answer answer) {
            onAnswer(Names.sender(message.from()), answer);
            observed.forEach(effect -> SafetyChecks.checkConfirmation(answer, effect));
        }
    }

    /** The core decides its reply in the step of the request, so every request can have the id 0. */
    private static Event eventOf(Sender from, RaftRequest body) {
        if (body instanceof RaftRequest.PreVote vote) {
            return new Event.PreVoteReceived(0, from, vote);
        }
        if (body instanceof RaftRequest.RequestVote vote) {
            return new Event.VoteReceived(0, from, vote);
        }
        if (body instanceof RaftRequest.AppendEntries append) {
            return new Event.AppendReceived(0, from, append);
        }
        if (body instanceof RaftRequest.InstallSnapshot install) {
            return new Event.InstallReceived(0, from, install);
        }
        return new Event.TimeoutNowReceived(0, from, (RaftRequest.TimeoutNow) body);
    }

    private void onAnswer(Sender from, Message.Answer answer) {
        RaftResponse body = answer.body();
        if (body instanceof RaftResponse.PreVoteReply vote) {
            onBallot(epochOf(answer, Role.PRE_CANDIDATE), new Ballot(from, vote.term(), vote.isGranted()));
        } else if (body instanceof RaftResponse.VoteReply vote) {
            onBallot(epochOf(answer, Role.CANDIDATE), new Ballot(from, vote.term(), vote.isGranted()));
        } else if (!(body instanceof RaftResponse.Refused || body instanceof RaftResponse.Standing)) {
            step(new Event.AppendAnswered(
                    epochOf(answer, Role.LEADER), from, answer.verifiedIndex(), answer.round(), body));
        }
    }

    /**
     * A member is a candidate or the leader at most once in a term, so role and term tell whether a call is of the
     * present epoch. The pre-votes of one term count as one round, which only allows more schedules.
     */
    private long epochOf(Message.Answer answer, Role caller) {
        RaftView view = core.view();
        return view.role() == caller && view.term() == answer.term() ? view.epoch() : view.epoch() - 1;
    }

    /** The core counts after every answer, so its safety does not depend on when a round is closed. */
    private void onBallot(long epoch, Ballot ballot) {
        List<Ballot> round = new ArrayList<>(List.of(ballot));
        if (epoch == core.view().epoch()) {
            round.addAll(ballots.values());
            if (ballot.isGranted()) {
                ballots.put(ballot.from().node(), ballot);
            }
        }
        step(new Event.BallotClosed(epoch, round));
    }

    void step(Event event) {
        long epoch = core.view().epoch();
        recording = recording.then(event);
        core.step(event).forEach(this::carryOut);
        if (core.view().epoch() != epoch) {
            ballots.clear();
        }
    }

    private void carryOut(Effect effect) {
        if (effect instanceof Effect.Persist write) {
            List<Disk> stages = state().memory().during(write, fetching == null ? List.of() : fetching.covered());
            writes.add(new MemberState.Write(
                    stages, write.then().stream().map(this::answer).toList()));
        } else if (effect instanceof Effect.Reply reply) {
            send(answer(reply));
        } else if (effect instanceof Effect.Fetch fetch) {
            fetching =
                    new Fetch(fetch.snapshot(), Objects.requireNonNull(request).covered());
        } else if (effect instanceof Effect.HandOver transfer) {
            RaftRequest.TimeoutNow body = transfer.request();
            send(new Request(body.leader(), transfer.successor(), body.term(), 0, body, List.of()));
        } else if (effect instanceof Effect.EnterRole) {
            ballots.clear();
        }
        if (History.follows(effect)) {
            observed.add(effect);
        }
    }

    private Message answer(Effect.Reply reply) {
        return Objects.requireNonNull(request).answer(reply.response());
    }
}
