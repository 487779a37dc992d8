package io.github.reactiveraft.core.runtime.member;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.compat.FirstReleaseCheck;
import io.github.reactiveraft.core.runtime.compat.ReadmissionWithoutId;
import io.github.reactiveraft.core.runtime.group.GroupContext;
import io.github.reactiveraft.core.runtime.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.peer.PeerClients;
import io.github.reactiveraft.core.runtime.role.RoleFlows;
import java.util.Collections;
import reactor.core.publisher.Mono;

/** Builds the parts of this package for one node. */
public final class MemberParts {

    private final MembershipAnswers answers;
    private final MembershipRequests requests;
    private final MembershipUpkeep upkeep;
    private final VersionSwitch versions;
    private final Mono<Void> readmissionsWithoutId;

    public MemberParts(
            GroupContext group,
            RaftLoop loop,
            PeerClients peers,
            RoleFlows roles,
            StatusPublisher publisher,
            Replica<?, ?> replica,
            ClientFrontend<?, ?, ?> frontend,
            FirstReleaseCheck firstRelease) {
        MembershipProposer proposer = new MembershipProposer(group, loop, peers, roles);
        versions = new VersionSwitch(group, loop, peers, proposer, firstRelease, replica, frontend);
        Newcomers newcomers = new Newcomers(group, loop, peers, versions);
        upkeep = new MembershipUpkeep(group, loop, peers, roles, firstRelease);
        answers = new MembershipAnswers(group, loop, proposer, versions, newcomers, firstRelease);
        requests = new MembershipRequests(group, publisher, peers, answers);
        readmissionsWithoutId = new ReadmissionWithoutId(
                        group,
                        loop,
                        firstRelease,
                        node -> newcomers.ask(node, "", 0).map(Newcomers.Newcomer::sender),
                        (wanted, node) -> proposer.begin(0, wanted, Collections.singleton(node)))
                .run(roles.otherData());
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

    /**
     * What a leader does unasked; runs as long as the node.
     *
     * @param offerId gives the core an id for a cluster that has none
     */
    public Mono<Void> run(Runnable offerId) {
        return Mono.when(upkeep.run(offerId), readmissionsWithoutId, versions.attempts());
    }
}
