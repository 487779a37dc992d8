package io.github.reactiveraft.core.runtime.internal.identity;

import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;

/**
 * Stops this node if a member tells it that its data is an older copy. First marks the directory, because the next
 * start would have a number of its own, and be believed. On the loop only.
 */
public final class StaleCopyCheck {

    private final GroupStorage storage;
    private final RaftLoop loop;
    private boolean isUnderWay;

    public StaleCopyCheck(GroupStorage storage, RaftLoop loop) {

        this.storage = storage;
        this.loop = loop;
    }

    public void heard(PeerReply reply) {
        if (!isUnderWay
                && reply.response() instanceof Refused refused
                && refused.reason() == Refused.Reason.SUPERSEDED
                && loop.view().recognises(reply.from())) {
            isUnderWay = true;
            StorageException failure = new StorageException(Reason.SUPERSEDED, why(reply, refused), null);
            loop.follow(storage.runOnIo(storage.log()::supersede).thenReturn(failure), loop::fail);
        }
    }

    private static String why(PeerReply reply, Refused refused) {
        return reply.from().node() + " refuses this node: " + refused.message()
                + ". Its directory cannot be used any more: start the node with the one it had last, if that is"
                + " still there; else start it with an empty one, and add it again";
    }
}
