package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.diagnosis.LocalProblems;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.group.ApplyBacklog;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MembershipManager;
import io.github.reactiveraft.core.runtime.internal.member.UpgradeCommandSwitch;
import io.github.reactiveraft.core.runtime.internal.peer.MemberStatusCollector;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.RepairEntrySource;
import io.github.reactiveraft.core.runtime.internal.role.Followers;
import io.github.reactiveraft.core.runtime.internal.speed.SpeedCheck;
import java.util.stream.Stream;
import org.slf4j.ILoggerFactory;

/**
 * Builds and connects the parts of a {@link NodeRuntime} that answer other members, remote clients and operators: about
 * the cluster's identity, its members and versions, and its problems.
 */
final class RequestParts<C, Q, R> {

    final IdentityGuard identity;
    final MembershipManager members;
    final UpgradeCommandSwitch<C> upgrades;
    final SpeedCheck speeds;
    final NodeDiagnosis diagnosis;
    final Reporter reporter;
    final NodeClientGateway<C, Q, R> clients;
    final InboundRpcs rpcs;

    private final MemberStatusCollector survey;
    private final OperatorRequests operators;
    private final ReplicationParts replication;
    private final StateParts<C, Q, R> state;
    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final StatusPublisher publisher;

    /** The order matters: the {@code new…} methods read the fields that were set before them. */
    RequestParts(ReplicationParts replication, StateParts<C, Q, R> state, ILoggerFactory loggers) {
        this.replication = replication;
        this.state = state;
        this.group = replication.group;
        this.loop = replication.loop;
        this.peers = replication.peers;
        this.publisher = replication.publisher;
        RaftTransport transport = replication.transport;
        ClientFrontend<C, Q, R> frontend = state.frontend;
        Followers followers = replication.roles.followers();

        identity = newIdentityGuard(loggers);
        members = new MembershipManager(
                group, loop, peers, followers, publisher, state.replica, frontend, identity.memberCheck());
        upgrades = new UpgradeCommandSwitch<>(
                group, loop, peers, state.machine, frontend.proposals(), state.compaction::isDue);
        survey = new MemberStatusCollector(group, transport, peers::members, loop::view, publisher);
        speeds = new SpeedCheck(
                group, loop, peers, replication.succession, frontend.proposals().append(Proposal.noop(), () -> {}));
        EarlyWarnings warnings = new EarlyWarnings(group.self(), transport, group.time());
        diagnosis = new NodeDiagnosis(
                group,
                transport,
                peers,
                loop,
                publisher,
                replication.contacts,
                newLocalProblems(),
                () -> warnings.of(Stream.of(group.heap())));
        reporter = new Reporter(
                group,
                replication.storage,
                loop,
                peers,
                publisher,
                diagnosis,
                state.replica,
                warnings,
                replication.logClock::estimate);
        operators = newOperatorRequests();

        clients = newClientGateway();
        rpcs = newInboundRpcs();
    }

    RaftAdmin admin() {
        return new NodeAdmin(publisher, members.requests(), survey, diagnosis, operators);
    }

    private IdentityGuard newIdentityGuard(ILoggerFactory loggers) {
        return new IdentityGuard(
                group,
                replication.storage,
                replication.transport,
                replication.recovered,
                loop,
                replication.handshaker,
                peers,
                replication.cache,
                publisher,
                loggers);
    }

    private LocalProblems newLocalProblems() {
        return new LocalProblems(
                group,
                replication.health,
                new LocalProblems.Sources(
                        identity::problems,
                        identity::problemsWithoutId,
                        replication.logClock::problem,
                        upgrades::isRollingBack,
                        state.replica.execution(),
                        replication.succession));
    }

    private OperatorRequests newOperatorRequests() {
        return new OperatorRequests(
                group,
                replication.storage,
                loop,
                publisher,
                peers,
                replication.roles.followers()::successors,
                state.frontend.reads().caughtUp(),
                state.snapshotRequests,
                state.erasures);
    }

    private NodeClientGateway<C, Q, R> newClientGateway() {
        return new NodeClientGateway<>(
                state.machine,
                state.frontend,
                state.watches,
                publisher,
                group,
                replication.meters,
                members.requests(),
                survey,
                diagnosis,
                reporter,
                operators,
                replication.health::applyLag);
    }

    private InboundRpcs newInboundRpcs() {
        return new InboundRpcs(
                loop,
                publisher,
                replication.roles::onPreVoted,
                group::isMachineBehind,
                new ApplyBacklog(group)::admits,
                newRequestRouter());
    }

    private RequestRouter newRequestRouter() {
        return new RequestRouter(
                loop,
                replication.roles.electionTimer(),
                replication.roles.handovers(),
                replication.roles.connections(),
                speeds,
                group.heap(),
                reporter,
                members.answers(),
                upgrades,
                operators,
                state.frontend,
                replication.snapshots,
                new RepairEntrySource(group, loop::view, replication.cache),
                state.digests,
                replication.meters,
                clients);
    }
}
