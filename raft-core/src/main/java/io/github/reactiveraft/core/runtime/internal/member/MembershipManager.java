package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyMemberCheck;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyReadmission;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.role.Followers;
import java.util.Collections;
import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * Changes the members and the command version of a group, on request or on the leader's own initiative. All changes of
 * the members go through one {@link MembershipProposer}.
 */
public final class MembershipManager {

    private final MembershipRequestHandler answers;
    private final MembershipRequests requests;
    private final AutomaticMembershipChanges upkeep;
    private final VersionSwitch versions;
    private final Mono<Void> readmissionsWithoutId;

    public MembershipManager(
            GroupContext group,
            RaftLoop loop,
            PeerClients peers,
            Followers followers,
            StatusPublisher publisher,
            Replica<?, ?> replica,
            ClientFrontend<?, ?, ?> frontend,
            LegacyMemberCheck legacy) {
        MembershipProposer proposer = new MembershipProposer(group, loop, peers, followers, legacy);
        versions = new VersionSwitch(group, loop, peers, proposer, replica, frontend);
        NewMemberCheck newcomers = new NewMemberCheck(group, loop, peers, versions);
        upkeep = new AutomaticMembershipChanges(group.pausable(), loop, peers, followers, proposer);
        answers = new MembershipRequestHandler(group, loop, proposer, versions, newcomers);
        requests = new MembershipRequests(group, publisher, peers, answers);
        readmissionsWithoutId = new LegacyReadmission(
                        group,
                        loop,
                        legacy,
                        node -> newcomers.ask(node, "", 0).map(NewMemberCheck.Newcomer::sender),
                        (wanted, node) -> proposer.begin(0, wanted, Collections.singleton(node)))
                .run(followers.otherData());
    }

    public MembershipRequestHandler answers() {
        return answers;
    }

    public MembershipRequests requests() {
        return requests;
    }

    /** The versions for a command that waits for its own. */
    public Mono<CommandVersions> versionInForce() {
        return versions.reached().switchIfEmpty(requests.commandVersions());
    }

    /** See {@link VersionSwitch#first}. */
    public Mono<?> firstVersion() {
        return versions.first();
    }

    /** The attempt to switch the command version at once; empty if none is due. On the loop only. */
    public Optional<Mono<?>> dueVersionSwitch() {
        return versions.isDue() ? Optional.of(versions.raise()) : Optional.empty();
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
