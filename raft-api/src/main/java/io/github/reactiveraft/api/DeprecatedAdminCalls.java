package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The {@link RaftAdmin} of a client that was written for release 0.1 or 0.2, such as an application's wrapper. It has
 * no {@code admin()}, but may implement the calls that this has replaced.
 */
@SuppressWarnings("deprecation")
record DeprecatedAdminCalls(RaftClient<?, ?, ?> client) implements RaftAdmin {

    /** What a deprecated call goes to if the client does not implement it. This class would only call it again. */
    @SuppressWarnings("ReferenceEquality")
    static RaftAdmin target(RaftClient<?, ?, ?> client) {
        RaftAdmin admin = client.admin();
        return admin instanceof DeprecatedAdminCalls calls && calls.client == client ? new RaftAdmin() {} : admin;
    }

    @Override
    public Mono<Members> members() {
        return client.members();
    }

    @Override
    public Flux<MemberStep> changeMembers(Members wanted) {
        return client.members(wanted);
    }

    @Override
    public Flux<PlannedStep> planChange(Members wanted) {
        return client.plan(wanted);
    }

    @Override
    public Mono<List<MemberStatus>> memberStatuses() {
        return client.cluster();
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return client.diagnose();
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return client.commandVersions();
    }

    @Override
    public Mono<NodeId> transferLeadership() {
        return client.transferLeadership();
    }

    @Override
    public Mono<NodeId> transferLeadership(NodeId voter) {
        return client.transferLeadership(voter);
    }

    @Override
    public Mono<Long> takeSnapshot() {
        return client.snapshot();
    }

    @Override
    public Mono<Long> takeSnapshot(NodeId member) {
        return client.snapshot(member);
    }

    @Override
    public Flux<ByteBuffer> takeBackup() {
        return client.backup();
    }

    @Override
    public Flux<ByteBuffer> takeBackup(NodeId member) {
        return client.backup(member);
    }
}
