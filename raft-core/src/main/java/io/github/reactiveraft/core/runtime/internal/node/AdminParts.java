package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests;
import io.github.reactiveraft.core.runtime.internal.client.ClientFrontend;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MemberParts;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.peer.MemberStatusCollector;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.role.RoleFlows;

/** Builds the parts that answer operators, whether these call in the node's process or from another one. */
final class AdminParts {

    final MembershipRequests memberships;
    final MemberStatusCollector survey;
    final NodeDiagnosis diagnosis;
    final Reporter reporter;
    final OperatorRequests operators;

    AdminParts(
            GroupContext group,
            GroupStorage storage,
            RaftTransport transport,
            LoopParts base,
            StatusPublisher publisher,
            PeerParts identity,
            MemberParts members,
            RoleFlows roles,
            ClientFrontend<?, ?, ?> frontend,
            StateParts<?, ?> state) {
        RaftLoop loop = base.loop;
        PeerClients peers = base.peers;
        memberships = members.requests();
        survey = new MemberStatusCollector(group, transport, peers::members, loop::view, publisher);
        NodeDiagnosis.Problems problems = identity.problems(publisher::status, base.logClock::problem);
        diagnosis = new NodeDiagnosis(group, transport, peers::members, loop::view, base.contacts, problems);
        reporter = new Reporter(group, storage, base, publisher, diagnosis, state.replica);
        operators = new OperatorRequests(
                group,
                storage,
                loop,
                publisher,
                peers,
                roles.followers()::isReady,
                frontend.reads().caughtUp(),
                state.snapshotRequests);
    }
}
