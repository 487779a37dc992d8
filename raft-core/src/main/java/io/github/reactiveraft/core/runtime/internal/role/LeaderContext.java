package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.util.function.Consumer;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;

/**
 * What the streams of one leadership share.
 *
 * @param epoch identifies the leadership
 * @param views supplies the core's view after the latest step
 * @param changes emits the current view, then each changed one
 * @param milestones likewise, but not for ordinary commands and reads
 * @param otherData told of senders that are not the member that was known under their name
 */
record LeaderContext(
        GroupContext group,
        long epoch,
        Supplier<RaftView> views,
        Flux<RaftView> changes,
        Flux<RaftView> milestones,
        LogCache log,
        SnapshotCatalog snapshots,
        QuorumCheck quorumCheck,
        Consumer<Sender> otherData) {

    RaftView view() {
        return views.get();
    }
}
