package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.UnfinishedChange;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests;
import io.github.reactiveraft.core.runtime.internal.admin.OperatorRequests.Caller;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.peer.MemberStatusCollector;
import java.nio.ByteBuffer;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The operators' calls of a node, for the application in its process. */
final class NodeAdmin implements RaftAdmin {

    private final StatusPublisher publisher;
    private final MembershipRequests memberships;
    private final MemberStatusCollector survey;
    private final NodeDiagnosis diagnosis;
    private final OperatorRequests operators;

    NodeAdmin(
            StatusPublisher publisher,
            MembershipRequests memberships,
            MemberStatusCollector survey,
            NodeDiagnosis diagnosis,
            OperatorRequests operators) {
        this.publisher = publisher;
        this.memberships = memberships;
        this.survey = survey;
        this.diagnosis = diagnosis;
        this.operators = operators;
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return UserCodeGuard.around(memberStatuses().onErrorComplete().then(Mono.fromSupplier(diagnosis::diagnose)));
    }

    @Override
    public Mono<List<MemberStatus>> memberStatuses() {
        return UserCodeGuard.around(Mono.defer(() -> {
            RaftStatus now = publisher.status();
            return now.hasEnded()
                    ? Mono.error(StatusPublisher.ended(now.problem().orElseThrow()))
                    : survey.ask();
        }));
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return UserCodeGuard.around(memberships.commandVersions());
    }

    @Override
    public Mono<Members> members() {
        return UserCodeGuard.around(memberships.current());
    }

    @Override
    public Flux<MemberStep> changeMembers(Members wanted) {
        return UserCodeGuard.around(memberships.change(wanted, UnfinishedChange::mark));
    }

    @Override
    public Flux<PlannedStep> planChange(Members wanted) {
        return UserCodeGuard.around(memberships.plan(wanted));
    }

    @Override
    public Mono<NodeId> transferLeadership() {
        return UserCodeGuard.around(operators.transfer(null, Caller.LOCAL));
    }

    @Override
    public Mono<NodeId> transferLeadership(NodeId voter) {
        return UserCodeGuard.around(operators.transfer(voter, Caller.LOCAL));
    }

    @Override
    public Mono<Long> takeSnapshot() {
        return UserCodeGuard.around(operators.snapshot(null, Caller.LOCAL));
    }

    @Override
    public Mono<Long> takeSnapshot(NodeId member) {
        return UserCodeGuard.around(operators.snapshot(member, Caller.LOCAL));
    }

    @Override
    public Flux<ByteBuffer> takeBackup() {
        return UserCodeGuard.around(operators.backup(null, Caller.LOCAL).map(Bytes::buffer));
    }

    @Override
    public Flux<ByteBuffer> takeBackup(NodeId member) {
        return UserCodeGuard.around(operators.backup(member, Caller.LOCAL).map(Bytes::buffer));
    }

    @Override
    public Flux<ByteBuffer> unsafeLocalBackup(NodeId member) {
        return UserCodeGuard.around(operators.localBackup(member).map(Bytes::buffer));
    }

    @Override
    public Mono<Erasure> erase(NodeId member) {
        return UserCodeGuard.around(operators.erase(member, Caller.LOCAL));
    }
}
