package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.leaderBehind;
import static io.github.reactiveraft.core.runtime.Words.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Images;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.log.DiskHealth;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** What a leader of three must keep for the peers that it gives snapshots to. */
class RetainedIndexTest {

    private final Bench bench = new Bench();
    private final LogCache tail = bench.logCache(1024 * 1024);
    private final SnapshotCatalog shelf = bench.catalog(snapshot(10));
    private RaftView view = leaderBehind(10, 20);
    private final RoleFlows roles = roles();
    private final Disposable following = roles.events().subscribe();

    @Test
    void oldestOfAllOffersCounts() {
        assertThat(roles.followers().retainedIndex()).isEqualTo(Long.MAX_VALUE);
        roles.enter(view);

        offer(bench.n3);
        assertThat(roles.followers().retainedIndex()).isEqualTo(10);
        Images.putInForce(bench.storage, snapshot(15), Images.state(100));
        shelf.adopted(snapshot(15));
        view = leaderBehind(15, 20);
        offer(bench.n2);
        assertThat(roles.followers().retainedIndex()).isEqualTo(10);

        bench.n3.last().answer(new RaftResponse.Refused(RaftResponse.Refused.Reason.NOT_RUNNING, "it stops"));
        assertThat(roles.followers().retainedIndex()).isEqualTo(15);
        bench.n2.last().answer(new RaftResponse.Refused(RaftResponse.Refused.Reason.NOT_RUNNING, "it stops"));
        assertThat(roles.followers().retainedIndex()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void endOfTheLeadershipEndsThemAll() {
        roles.enter(view);
        offer(bench.n2);
        offer(bench.n3);

        roles.enter(Words.view(Role.FOLLOWER, null, 20));
        bench.io.runAll();

        assertThat(roles.followers().retainedIndex()).isEqualTo(Long.MAX_VALUE);
        assertThat(bench.storage.snapshots().openCount()).isZero();
        following.dispose();
    }

    private void offer(ScriptedPeer peer) {
        peer.calls().get(0).reject(3);
        bench.pass(Words.HEARTBEAT);
        bench.io.runAll();
        assertThat(peer.last().request()).isInstanceOf(InstallSnapshot.class);
    }

    private RoleFlows roles() {
        bench.storage.having(snapshot(10), Images.state(100));
        tail.append(entries(11, 20));
        Flux<RaftView> changes = Flux.defer(() -> Flux.just(view)).concatWith(Flux.never());
        return new RoleFlows(
                bench.group(),
                bench.clients(() -> view),
                new ConnectionCheck(bench.group(), bench.clients(() -> view), () -> view, () -> true),
                new RoleFlows.Views(() -> view, changes, changes),
                tail,
                shelf,
                new DiskHealth(bench.group()),
                bench.succession,
                admitted -> true);
    }
}
