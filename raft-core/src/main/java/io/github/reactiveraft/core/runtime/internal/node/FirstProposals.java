package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.proposal.ProposalQueue.Gate;
import io.github.reactiveraft.core.runtime.internal.state.ReplayCheck;
import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * Keeps a node that leads right after its start from adding to a log which it has not replayed yet. The replay may show
 * that this release or this kind of state machine must not run on that log, and the right one could not read the added
 * entries. A cluster's only member also switches to its release before it takes commands. On the loop only.
 */
final class FirstProposals {

    private final GroupContext group;
    private final RaftLoop loop;
    private final ClientFrontend<?, ?, ?> frontend;
    private final ReplayCheck replay;
    private final RequestParts<?, ?, ?> requests;
    private final EntryId lastStored;
    private final boolean isAlone;
    private boolean isReplaying;

    FirstProposals(ReplicationParts replication, StateParts<?, ?, ?> state, RequestParts<?, ?, ?> requests) {
        this.group = replication.group;
        this.loop = replication.loop;
        this.frontend = state.frontend;
        this.replay = state.replay;
        this.requests = requests;
        this.lastStored = ReplicationParts.lastEntry(replication.recovered);
        this.isAlone = requests.upgrades.isAlone();
        this.isReplaying = lastStored.index() > 0;
        if (isReplaying) {
            frontend.proposals().gate(Gate.CLOSED);
            frontend.switching(isAlone);
        }
    }

    /**
     * The state has moved on.
     *
     * @param term of the last entry; 0 after a snapshot
     */
    void applied(long term, long index) {
        // The only member waits for an entry of its own term, because only a leader can switch.
        boolean hasReplayed = term > lastStored.term() || (!isAlone && index >= lastStored.index());
        if (!isReplaying || !hasReplayed || replay.isPending()) {
            return;
        }
        isReplaying = false;
        Optional<Mono<?>> version = requests.members.dueVersionSwitch();
        if (!isAlone || (version.isEmpty() && !requests.upgrades.isDue())) {
            open();
            return;
        }
        frontend.proposals().gate(Gate.OWN_ENTRIES);
        // A switch that fails or takes long is tried again later, like that of a larger cluster.
        loop.start(version.orElse(Mono.empty())
                .then(requests.upgrades.submitNow())
                .onErrorComplete(RaftException.class)
                .take(group.timing().electionTimeoutMax(), group.loop())
                .doOnTerminate(() -> loop.execute(this::open)));
    }

    private void open() {
        frontend.switching(false);
        frontend.proposals().gate(Gate.OPEN);
    }
}
