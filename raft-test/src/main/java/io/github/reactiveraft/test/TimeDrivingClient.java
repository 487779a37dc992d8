package io.github.reactiveraft.test;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A client of a simulated cluster whose publishers move time.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
final class TimeDrivingClient<C, Q, R> implements RaftClient<C, Q, R> {

    private final RaftClient<C, Q, R> client;
    private final TimeDriver driver;
    private final Scheduler test;

    /** @param test where signals come */
    TimeDrivingClient(RaftClient<C, Q, R> client, TimeDriver driver, Scheduler test) {
        this.client = client;
        this.driver = driver;
        this.test = test;
    }

    @Override
    public Mono<R> submit(C command) {
        return driven(client.submit(command));
    }

    @Override
    public Mono<R> read(Q query, ReadMode mode) {
        return driven(client.read(query, mode));
    }

    @Override
    public Flux<Change<R>> watch() {
        return driven(client.watch());
    }

    @Override
    public Flux<Change<R>> watch(long fromIndex) {
        return driven(client.watch(fromIndex));
    }

    @Override
    public Flux<Change<R>> watch(WatchPosition position) {
        return driven(client.watch(position));
    }

    @Override
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return driven(client.watch(topic, position));
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return driven(client.leaders());
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return driven(client.clusterIds());
    }

    @Override
    public RaftAdmin admin() {
        return new DrivenAdmin();
    }

    @Override
    public Disposable delayCloseFor(Supplier<Mono<Void>> lastStep) {
        return client.delayCloseFor(lastStep);
    }

    @Override
    public Mono<Void> close() {
        return driven(client.close());
    }

    private <T> Mono<T> driven(Mono<T> work) {
        return driver.mono(work.publishOn(test));
    }

    private <T> Flux<T> driven(Flux<T> signals) {
        return driver.flux(signals.publishOn(test, 1));
    }

    private final class DrivenAdmin implements RaftAdmin {

        private final RaftAdmin admin = client.admin();

        @Override
        public Mono<Members> members() {
            return driven(admin.members());
        }

        @Override
        public Flux<MemberStep> changeMembers(Members wanted) {
            return driven(admin.changeMembers(wanted));
        }

        @Override
        public Flux<PlannedStep> planChange(Members wanted) {
            return driven(admin.planChange(wanted));
        }

        @Override
        public Mono<List<MemberStatus>> memberStatuses() {
            return driven(admin.memberStatuses());
        }

        @Override
        public Mono<Diagnosis> diagnose() {
            return driven(admin.diagnose());
        }

        @Override
        public Mono<CommandVersions> commandVersions() {
            return driven(admin.commandVersions());
        }

        @Override
        public Mono<NodeId> transferLeadership() {
            return driven(admin.transferLeadership());
        }

        @Override
        public Mono<NodeId> transferLeadership(NodeId voter) {
            return driven(admin.transferLeadership(voter));
        }

        @Override
        public Mono<Long> takeSnapshot() {
            return driven(admin.takeSnapshot());
        }

        @Override
        public Mono<Long> takeSnapshot(NodeId member) {
            return driven(admin.takeSnapshot(member));
        }

        @Override
        public Flux<ByteBuffer> takeBackup() {
            return driven(admin.takeBackup());
        }

        @Override
        public Flux<ByteBuffer> takeBackup(NodeId member) {
            return driven(admin.takeBackup(member));
        }

        @Override
        public Flux<ByteBuffer> unsafeLocalBackup(NodeId member) {
            return driven(admin.unsafeLocalBackup(member));
        }

        @Override
        public Mono<Erasure> erase(NodeId member) {
            return driven(admin.erase(member));
        }
    }
}
