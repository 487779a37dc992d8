package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.RaftCore;
import io.github.reactiveraft.core.runtime.internal.diagnosis.InboundRequestTracker;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.EntryTimestamps;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeHealth;
import io.github.reactiveraft.core.runtime.internal.monitor.NodeMeters;
import io.github.reactiveraft.core.runtime.internal.peer.Handshaker;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Builds the event loop with the parts that observe its steps, and the clients of the peers. They refer to each other:
 * the observers ask the peers, and who the peers are is in the loop's view.
 */
final class LoopParts {

    final EntryTimestamps logClock;
    final Handshaker handshaker;
    final PeerClients peers;
    final InboundRequestTracker contacts;
    final NodeHealth health;
    final NodeMeters meters;
    final RaftLoop loop;

    /**
     * The callbacks reach parts that are built later; none is called before the start.
     *
     * @param heard gets a peer's status or refusal
     */
    LoopParts(
            GroupContext group,
            RaftTransport transport,
            Recovered recovered,
            ClusterBindingState binding,
            Supplier<Effect.Handler> effects,
            Consumer<PeerReply> heard,
            Consumer<Throwable> failure) {
        List<TermRun> terms = recovered.termRuns();
        EntryId last = terms.isEmpty()
                ? recovered.base()
                : new EntryId(terms.get(terms.size() - 1).term(), recovered.lastIndex());
        logClock = new EntryTimestamps(group, last, recovered.lastTimestamp());
        handshaker = new Handshaker(group, transport, this::loop, logClock, this::introduced);
        peers = new PeerClients(group, transport, () -> loop().view(), heard, handshaker);
        contacts = new InboundRequestTracker(group.withContactClock(), peers, logClock);
        health = new NodeHealth(group.withContactClock(), contacts);
        meters = new NodeMeters(group, health);
        RaftCore core = new RaftCore(group.self(), recovered, binding);
        loop = new RaftLoop(core, group.loop(), meters, effects, failure);
    }

    private RaftLoop loop() {
        return loop;
    }

    private void introduced(Sender from, String address) {
        peers.introduced(from, address);
    }
}
