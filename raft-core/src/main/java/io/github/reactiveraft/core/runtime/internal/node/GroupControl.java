package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.member.MembershipRequests;
import io.github.reactiveraft.core.runtime.internal.role.RoleFlows;
import io.github.reactiveraft.core.runtime.internal.watch.WatchRegistry;

/** The parts of a group that its host works with. */
public record GroupControl(
        GroupContext context,
        GroupStorage storage,
        RaftLoop loop,
        RoleFlows roles,
        Succession succession,
        LogCache log,
        WatchRegistry<?> watches,
        MembershipRequests memberships,
        Reporter reporter,
        NodeDiagnosis diagnosis) {
    /** Frees what only a busy group needs; on the loop only. */
    public void releaseBuffers() {
        log.releaseAll(loop.view().durableIndex());
        loop.finish(storage.runOnIo(storage.log()::releaseBuffers));
    }
}
