package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import java.util.List;

/** A message in flight. It also carries what the caller remembers about its call, so calls need no ids. */
sealed interface Message {

    NodeId from();

    NodeId to();

    /**
     * A call to a peer.
     *
     * @param term the caller's term
     * @param round the caller's latest round of reads
     * @param covered the entries that the snapshot covers, if the request offers one
     */
    record Request(NodeId from, NodeId to, long term, long round, RaftRequest body, List<Entry> covered)
            implements Message {

        Answer answer(RaftResponse response) {
            long verified = body instanceof RaftRequest.AppendEntries append ? append.verifiedIndex() : covered.size();
            return new Answer(to, from, term, round, verified, response);
        }
    }

    /** The term, the round and the verified index are those of the request. */
    record Answer(NodeId from, NodeId to, long term, long round, long verifiedIndex, RaftResponse body)
            implements Message {}
}
