package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.Sender;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What the latest requests to and from a peer have shown.
 *
 * @param isKnown whether it has ever answered or sent a request since this node started
 * @param isHeard whether it sends requests, though it does not answer
 * @param silence how long it has not answered; null if it does, or was not asked
 * @param failure why the latest request failed; null if there is just no answer
 * @param sender who answered last, with what data
 * @param refusal why it refused the latest request; null if it did not
 * @param entriesRefusal why it refused new entries; null if it did not
 * @param isDenying whether it would not vote for this node
 * @param isVoteLate whether it has let a request for a vote wait
 * @param status its status, if it was asked for that
 */
public record PeerFacts(
        boolean isKnown,
        boolean isHeard,
        @Nullable Duration silence,
        @Nullable Throwable failure,
        @Nullable Sender sender,
        @Nullable Refused refusal,
        @Nullable Refused entriesRefusal,
        boolean isDenying,
        boolean isVoteLate,
        @Nullable Status status) {}
