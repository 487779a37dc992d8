package io.github.reactiveraft.core.runtime.internal.forwarding;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.LinkEstimate;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Limits the commands that a follower has forwarded. The others wait here in their order, counted by the admission, and
 * leave in batches. For any thread.
 *
 * <p>At most {@code windowBytes} are unanswered, and of those only as many are on the link as it carries in a moment. A
 * command's answer cannot tell that amount, because it also waits for disks. So a ping follows each half of the link's
 * limit. Its answer shows that the bytes before it have arrived, and its delay adjusts the {@link LinkEstimate}.
 */
final class ForwardWindow {
    /** A link's first limit. More could fill a narrow link for over an election timeout before a ping is answered. */
    private static final long FIRST_BYTES = 4 * 1024;

    /** A link is narrow if it holds up pings while fewer bytes than these are on it. */
    private static final long NARROW_BYTES = 32 * 1024;

    /**
     * The unanswered bytes may be this multiple of what a narrow link carries, which leaves time for the disks. The
     * factor is halved if the leader is behind, because more commands would only add to its queue.
     */
    private static final int UNANSWERED_FACTOR = 4;

    /** How commands reach the leader. */
    interface Link {

        /** Whether several commands may share a request. */
        boolean takesBatches();

        /** Why nothing should be sent to this leader any more; null if it should. */
        @Nullable
        RaftException refusal(NodeId leader);

        /** Emits the leader's answer to a request that travels behind the commands. */
        Mono<?> ping(NodeId leader);

        /**
         * Emits the outcome of each command, or fails for all. It ends when the node stops.
         *
         * @param checkOverdue tells whether this request is overdue: the leader has answered a later request, or no
         *     earlier one since the previous check. So each call changes what the next one compares with
         */
        Mono<List<BatchOutcome>> send(List<ForwardedCommand> commands, BooleanSupplier checkOverdue);
    }

    private final GroupContext group;
    private final long batchResultBytes;
    private final Link link;
    private final Function<Mono<?>, Disposable> starter;
    private final BatchPacing pacing;
    private final Runnable wake = this::drain;

    // All guarded by this. Positions count the bytes that were ever sent.
    private final Set<Caller> waiting = new LinkedHashSet<>();
    private long waitingBytes;

    /** The largest of the recent mean sizes of a request's results. */
    private long resultBytes;

    private int inFlightCount;

    /** Whether commands wait on the leader for more than an election timeout, as of the latest ping. */
    private boolean isLeaderBehind;

    /** How long the latest commands took, on the link and on the leader. */
    private long answerNanos;

    private boolean isDraining;
    private long sentUpTo;
    private long pingedUpTo;
    private long arrivedUpTo;
    private long answeredUpTo;
    private long unansweredBytes;

    // What is known of the link to the latest leader.
    private @Nullable NodeId latestLeader;
    private LinkEstimate estimate;

    /** Whether the latest ping was lost, or may have waited in a queue on the link. */
    private boolean isBusy;

    /** @param starter subscribes to a request */
    ForwardWindow(GroupContext group, Link link, Function<Mono<?>, Disposable> starter) {
        this.group = group;
        this.batchResultBytes = group.tuning().valueOf(Limit.FORWARDED_RESULT_BYTES);
        this.link = link;
        this.starter = starter;
        this.pacing = new BatchPacing(group.tuning().intOf(Limit.FREE_FORWARDS), group.loop(), group.time()::nanos);
        this.estimate = LinkEstimate.of(group, FIRST_BYTES);
    }

    /** Sends a command when it is its turn. The result is empty if the claim withdraws it. */
    Mono<Bytes> submit(NodeId leader, @Nullable Ticket ticket, Bytes payload, BooleanSupplier claim) {
        return Mono.create(sink -> {
            Caller caller = new Caller(new ForwardedCommand(leader, ticket, payload, claim, sink.contextView()), sink);
            synchronized (this) {
                waiting.add(caller);
                waitingBytes += caller.command.byteCount();
            }
            sink.onCancel(caller);
            drain();
        });
    }

    /** Whether a new command would have to wait. */
    synchronized boolean isFull() {
        return !waiting.isEmpty() || !hasRoom();
    }

    private void drain() {
        drain(false);
    }

    /**
     * Sends waiting commands while there is room. One thread at a time does that, outside the lock, so that commands
     * keep their order.
     *
     * @param isDrainer whether the caller has become that thread already
     */
    private void drain(boolean isDrainer) {
        for (Slot slot = next(isDrainer); slot != null; slot = next(true)) {
            send(slot);
        }
    }

    private synchronized @Nullable Slot next(boolean isDrainer) {
        if (isDraining && !isDrainer) {
            return null;
        }
        isDraining = !waiting.isEmpty() && hasRoom();
        long batchBytes = isDraining ? batchBytes() : 0;
        if (batchBytes > 0 && waitingBytes < batchBytes && waiting.size() < batchCount()) {
            isDraining = pacing.isDue(inFlightCount, wake);
        }
        if (!isDraining) {
            return null;
        }
        Slot slot = take(batchBytes);
        countAsSent(slot);
        return slot;
    }

    /** Whether the limits in bytes let another command leave. */
    synchronized boolean hasRoom() {
        return unansweredBytes == 0
                || (unansweredBytes < mostUnanswered() && sentUpTo - arrivedUpTo < estimate.bytes());
    }

    /**
     * The limit of unanswered bytes. It is lower on a busy, narrow link, where commands that would only wait on the
     * leader must not take the room that replication needs.
     */
    private long mostUnanswered() {
        long windowBytes = group.limits().windowBytes();
        return isBusy && estimate.bytes() < NARROW_BYTES
                ? Math.min(windowBytes, (isLeaderBehind ? UNANSWERED_FACTOR / 2 : UNANSWERED_FACTOR) * estimate.bytes())
                : windowBytes;
    }

    /** The most bytes for the next batch; 0 if the first command goes alone. The message's type takes one byte. */
    private long batchBytes() {
        return link.takesBatches() && waiting.iterator().next().command.isBatchable()
                ? Math.min(
                        estimate.bytes() / 2,
                        Math.min(ForwardedBatch.MAX_BYTES, group.limits().entryBytes() - 1))
                : 0;
    }

    /** The most commands in a batch: fewer for large results, which must fit one answer and wait for each other. */
    private long batchCount() {
        return Math.max(1, Math.min(ForwardedBatch.MAX_COUNT, batchResultBytes / Math.max(1, resultBytes)));
    }

    private Slot take(long batchBytes) {
        Iterator<Caller> all = waiting.iterator();
        Caller next = all.next();
        Slot slot = new Slot(next.command.leader());
        do {
            all.remove();
            next.slot = slot;
            slot.callers.add(next);
            slot.byteCount += next.command.byteCount();
            next = all.hasNext() ? all.next() : null;
        } while (next != null
                && next.command.isBatchable()
                && next.command.leader().equals(slot.leader)
                && slot.callers.size() < batchCount()
                && slot.byteCount + next.command.byteCount() <= batchBytes);
        slot.interestedCount = slot.callers.size();
        waitingBytes -= slot.byteCount;
        return slot;
    }

    private void send(Slot slot) {
        RaftException refusal = link.refusal(slot.leader);
        List<Caller> callers = new ArrayList<>(slot.callers.size());
        List<ForwardedCommand> commands = new ArrayList<>(slot.callers.size());
        for (Caller caller : slot.callers) {
            if (refusal != null) {
                caller.end(new BatchOutcome.Failed(refusal));
            } else if (caller.command.claim().getAsBoolean()) {
                callers.add(caller);
                commands.add(caller.command);
            } else {
                caller.dispose();
                caller.sink.success();
            }
        }
        if (commands.isEmpty()) {
            leave(slot);
            return;
        }
        Mono<List<BatchOutcome>> answer = Mono.defer(() -> link.send(commands, slot::checkOverdue))
                .onErrorResume(
                        cause -> Mono.just(Collections.nCopies(commands.size(), new BatchOutcome.Failed(cause))));
        slot.request.update(starter.apply(
                (slot.bytesOnLink == 0 ? answer : answer.or(ping(slot).then(Mono.never())))
                        .doOnNext(outcomes -> complete(slot, callers, outcomes))));
    }

    /** Gives each caller its outcome. Commands that the callers submit in reaction leave together afterwards. */
    private void complete(Slot slot, List<Caller> callers, List<BatchOutcome> outcomes) {
        long allBytes = 0;
        for (BatchOutcome outcome : outcomes) {
            allBytes +=
                    outcome instanceof BatchOutcome.Done done ? done.result().length() : 0;
        }
        boolean isDrainer;
        synchronized (this) {
            resultBytes = Math.max(allBytes / outcomes.size(), resultBytes - resultBytes / 8);
            if (outcomes.get(0) instanceof BatchOutcome.Done) {
                onAnswer(slot);
            }
            leave(slot);
            isDrainer = !isDraining;
            isDraining = true;
        }
        try {
            for (int i = 0; i < callers.size(); i++) {
                callers.get(i).end(outcomes.get(i));
            }
        } finally {
            drain(isDrainer);
        }
    }

    private void countAsSent(Slot slot) {
        if (!slot.leader.equals(latestLeader)) {
            latestLeader = slot.leader;
            isBusy = false;
            answerNanos = 0;
            estimate = LinkEstimate.of(group, FIRST_BYTES);
        }
        inFlightCount++;
        slot.sentAt = pacing.sent();
        unansweredBytes += slot.byteCount;
        sentUpTo += slot.byteCount;
        slot.end = sentUpTo;
        slot.seenAnsweredUpTo = answeredUpTo;
        if (sentUpTo - Math.max(pingedUpTo, arrivedUpTo) >= estimate.bytes() / 2) {
            pingedUpTo = sentUpTo;
            slot.bytesOnLink = sentUpTo - arrivedUpTo;
            slot.bytesInWindow = Math.min(slot.bytesOnLink, Math.max(estimate.bytes(), slot.byteCount));
        }
    }

    private Mono<?> ping(Slot slot) {
        return Mono.defer(() -> link.ping(slot.leader))
                .onErrorComplete()
                .take(PeerRequestSizer.timeout(group.timing(), slot.bytesOnLink), group.loop())
                .hasElement()
                .doOnNext(isAnswered -> {
                    onPing(slot, isAnswered);
                    drain();
                });
    }

    private synchronized void onPing(Slot slot, boolean isAnswered) {
        arrivedUpTo = Math.max(arrivedUpTo, slot.end);
        if (estimate.bytes() < group.limits().windowBytes() && waitingBytes > UNANSWERED_FACTOR * estimate.bytes()) {
            group.speed().linkIsFull(slot.leader);
        }

        long now = group.time().nanos();
        long taken = now - slot.sentAt;
        if (isAnswered) {
            estimate.onAnswer(slot.bytesInWindow, slot.sentAt, now);
        } else {
            estimate.onLoss();
        }
        // The time alone counts too, because on a link that was never idle, even the fastest ping has waited.
        isBusy = !isAnswered
                || estimate.isHeldUp()
                || taken >= group.timing().electionTimeoutMin().toNanos() / 2;
        isLeaderBehind =
                answerNanos - taken > group.timing().electionTimeoutMax().toNanos();
        // Commands that would only wait on the leader must not keep a queue in front of entries and their answers.
        if (isLeaderBehind && estimate.isHeldUp()) {
            estimate.giveWay(now);
        }
    }

    /** Notes the answer to a request. If its ping is unanswered, and so gets cancelled, this answer counts for it. */
    private void onAnswer(Slot slot) {
        pacing.answered(slot.sentAt);
        answerNanos = group.time().nanos() - slot.sentAt;
        answeredUpTo = Math.max(answeredUpTo, slot.end);
        if (slot.bytesOnLink > 0 && arrivedUpTo < slot.end) {
            onPing(slot, true);
        }
    }

    private synchronized void leave(Slot slot) {
        if (!slot.hasLeft) {
            slot.hasLeft = true;
            inFlightCount--;
            unansweredBytes -= slot.byteCount;
            arrivedUpTo = Math.max(arrivedUpTo, slot.end);
        }
    }

    /** One caller of a request has left. The request is cancelled when nobody waits for any of its commands. */
    private void loseInterest(Slot slot) {
        synchronized (this) {
            if (--slot.interestedCount > 0) {
                return;
            }
            leave(slot);
        }
        slot.request.dispose();
        drain();
    }

    /** A command with its subscriber, which disposes this by cancelling. */
    private final class Caller implements Disposable {
        final ForwardedCommand command;
        final MonoSink<Bytes> sink;

        /** The request that carries the command; null while the command waits. Guarded by the window. */
        @Nullable
        Slot slot;

        private volatile boolean isCancelled;

        Caller(ForwardedCommand command, MonoSink<Bytes> sink) {
            this.command = command;
            this.sink = sink;
        }

        void end(BatchOutcome outcome) {
            if (outcome instanceof BatchOutcome.Done done) {
                sink.success(done.result());
            } else if (!isCancelled) {
                sink.error(((BatchOutcome.Failed) outcome).cause());
            }
        }

        @Override
        public void dispose() {
            Slot sent;
            synchronized (ForwardWindow.this) {
                sent = isCancelled ? null : slot;
                isCancelled = true;
                if (waiting.remove(this)) {
                    waitingBytes -= command.byteCount();
                }
            }
            if (sent != null) {
                loseInterest(sent);
            }
        }
    }

    /** One request. Its fields are written under the window's lock. */
    private final class Slot {
        final NodeId leader;
        final List<Caller> callers = new ArrayList<>();
        final Disposable.Swap request = Disposables.swap();

        int byteCount;
        int interestedCount;
        boolean hasLeft;
        /** The value of {@code sentUpTo} just after this request. */
        long end;
        /** How many bytes were on the link, including this request, if a ping follows the request; else 0. */
        long bytesOnLink;

        /** {@link #bytesOnLink} without the excess over the window, because a last request may exceed any window. */
        long bytesInWindow;

        long sentAt;

        /** How far the answers had come at the previous {@link #checkOverdue}. */
        long seenAnsweredUpTo;

        Slot(NodeId leader) {
            this.leader = leader;
        }

        /** Whether the request is overdue, as {@link Link#send} defines it. Each call begins a new period. */
        boolean checkOverdue() {
            synchronized (ForwardWindow.this) {
                boolean isOverdue = answeredUpTo > end || answeredUpTo == seenAnsweredUpTo;
                seenAnsweredUpTo = answeredUpTo;
                return isOverdue;
            }
        }
    }
}
