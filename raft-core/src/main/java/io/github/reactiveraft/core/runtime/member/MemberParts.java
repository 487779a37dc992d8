package io.github.reactiveraft.core.runtime.member;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.peer.PeerClients;
import io.github.reactiveraft.core.runtime.role.RoleFlows;
import reactor.core.publisher.Mono;

/** Builds the parts of this package for one node. */
public final class MemberParts {

    private final MembershipAnswers answers;
    private final MembershipRequests requests;
    private final MembershipUpkeep upkeep;
    private final VersionSwitch versions;

    public MemberParts(
            NodeParts parts,
            RaftLoop loop,
            PeerClients peers,
            RoleFlows roles,
            StatusPublisher publisher,
            Replica<?, ?> replica,
            ClientFrontend<?, ?, ?> frontend,
            Recovered recovered) {
        MembershipProposer proposer = new MembershipProposer(
                parts, loop, peers, roles, recovered.incarnation().drawn());
        versions = new VersionSwitch(parts, loop, peers, proposer, replica, frontend);
        upkeep = new MembershipUpkeep(parts, loop, proposer, roles);
        answers = new MembershipAnswers(parts, loop, peers, proposer, versions);
        requests = new MembershipRequests(parts, publisher, peers, answers);
    }

    public MembershipAnswers answers() {
        return answers;
    }

    public MembershipRequests requests() {
        return requests;
    }

    /** The versions for a command that waits for its own. */
    public Mono<CommandVersions> versionInForce() {
        return versions.reached().switchIfEmpty(requests.commandVersions());
    }

    /** What a leader does unasked; runs as long as the node. */
    public Mono<Void> run() {
        return Mono.when(upkeep.run(), versions.attempts());
    }
}
