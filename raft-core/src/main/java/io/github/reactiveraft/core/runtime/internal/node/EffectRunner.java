package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.model.RaftResponse.VoteReply;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.log.LogWriter;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.proposal.ProposalQueue;
import io.github.reactiveraft.core.runtime.internal.read.AppliedIndexWaiters;
import io.github.reactiveraft.core.runtime.internal.read.ReadIndexRequests;
import io.github.reactiveraft.core.runtime.internal.role.RoleFlows;
import io.github.reactiveraft.core.runtime.internal.state.Applier;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotFetcher;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotTaker;
import java.util.List;

/** Carries out the effects that the core decided on, each by the part that knows how. On the loop only. */
final class EffectRunner implements Effect.Handler {

    private final RaftLoop loop;
    private final LogCache log;
    private final LogWriter writer;
    private final DiskHealth disk;
    private final InboundRpcs rpcs;
    private final RoleFlows roles;
    private final ProposalQueue<?> proposals;
    private final ReadIndexRequests reads;
    private final AppliedIndexWaiters waiters;
    private final Applier<?, ?> applier;
    private final SnapshotTaker taker;
    private final SnapshotFetcher fetcher;
    private final StepObserver observer;

    EffectRunner(
            GroupContext group,
            RaftLoop loop,
            LogCache log,
            LogWriter writer,
            DiskHealth disk,
            InboundRpcs rpcs,
            RoleFlows roles,
            ClientFrontend<?, ?, ?> frontend,
            Applier<?, ?> applier,
            SnapshotTaker taker,
            SnapshotFetcher fetcher) {
        this.loop = loop;
        this.log = log;
        this.writer = writer;
        this.disk = disk;
        this.rpcs = rpcs;
        this.roles = roles;
        this.proposals = frontend.proposals();
        this.reads = frontend.reads().requests();
        this.waiters = frontend.reads().waiters();
        this.applier = applier;
        this.taker = taker;
        this.fetcher = fetcher;
        this.observer = group.observer();
    }

    @Override
    public void persist(Effect.Persist effect) {
        SnapshotAdoption adoption = effect.adoption();
        if (adoption != null && adoption.isReset()) {
            applier.suspend(adoption.snapshot());
        }
        log.follow(effect);
        disk.writing();
        if (holdsVote(effect)) {
            roles.candidacy().onVoteWaits();
        }
        writer.offer(effect);
    }

    private static boolean holdsVote(Effect.Persist write) {
        return write.hardState() != null
                && write.then().stream()
                        .anyMatch(reply -> reply.response() instanceof VoteReply vote && vote.isGranted());
    }

    private void settled(boolean isOwn) {
        if (isOwn) {
            taker.settled();
        } else {
            fetcher.settled();
        }
    }

    /** A group of writes is on disk; from any thread. */
    void durable(List<Effect.Persist> group) {
        loop.execute(() -> written(group));
    }

    /** The replies that waited for these writes may leave now, and not earlier. */
    private void written(List<Effect.Persist> group) {
        disk.written(group.size());
        for (Effect.Persist write : group) {
            write.then().forEach(this::reply);
            SnapshotAdoption adoption = write.adoption();
            if (adoption != null) {
                settled(!adoption.isReset());
                waiters.adopted(adoption.snapshot());
                applier.adopted(adoption.snapshot());
            }
            if (holdsVote(write)) {
                roles.onVoteSent();
            }
        }
        loop.step(new Persisted(group.get(group.size() - 1).writeId()));
        log.trim(loop.view().durableIndex());
        log.release(Math.min(applier.lastApplied(), roles.followers().lowestMatch()));
    }

    @Override
    public void reply(Effect.Reply effect) {
        observer.onReply(effect);
        rpcs.reply(effect);
    }

    @Override
    public void fetch(Effect.Fetch effect) {
        fetcher.fetch(effect);
    }

    @Override
    public void notAdopted(Effect.NotAdopted effect) {
        settled(effect.isOwn());
    }

    @Override
    public void accepted(Effect.Accepted effect) {
        proposals.accepted(effect);
    }

    @Override
    public void notAccepted(Effect.NotAccepted effect) {
        proposals.notAccepted();
    }

    @Override
    public void handOver(Effect.HandOver effect) {
        roles.handovers().ask(effect);
    }

    @Override
    public void roundBegun(Effect.RoundBegun effect) {
        // The pipelines see the round in the view, and send requests for it.
        reads.begun(effect);
    }

    @Override
    public void roundConfirmed(Effect.RoundConfirmed effect) {
        reads.confirmed(effect.round());
    }

    @Override
    public void readsRefused(Effect.ReadsRefused effect) {
        reads.refused();
    }

    @Override
    public void commit(Effect.Commit effect) {
        applier.commit(effect.index());
    }

    @Override
    public void restartElectionTimer(Effect.RestartElectionTimer effect) {
        roles.onContact();
    }

    @Override
    public void enterRole(Effect.EnterRole effect) {
        proposals.leadershipLost();
        reads.leadershipLost();
        roles.enter(loop.view());
    }
}
