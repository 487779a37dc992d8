package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.protocol.Effect.Accepted;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.concurrent.Queues;

/**
 * Proposes commands and sessions to the core, in batches, and answers each when its entry is applied. What has queued
 * up when the loop gets here becomes one batch.
 */
public final class ProposalQueue<R> {

    private final RaftLoop loop;
    private final RaftLimits limits;
    private final LongSupplier logTime;
    /** Bounded by the admission of requests, which counts each one until its {@code end} is called. */
    private final Queue<PendingEntries<R>> arriving =
            Queues.<PendingEntries<R>>unboundedMultiproducer().get();

    /** The requests that have arrived and wait to be proposed, without repetitions. */
    private final Queue<PendingEntries<R>> queue = new ArrayDeque<>();

    /** What waits for the {@link Gate}; bounded like what arrives. */
    private final Queue<PendingEntries<R>> held = new ArrayDeque<>();

    private final PendingTickets<R> tickets = new PendingTickets<>(this::enqueue);
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final EntryOutcomes<R> outcomes;
    private @Nullable RaftException closed;
    private @Nullable Stage stage;
    private Predicate<Bytes> isUrgentCommand = command -> false;
    private Gate gate = Gate.OPEN;
    private volatile long lastApplied;

    /** Which requests a leader proposes. The others wait. */
    public enum Gate {
        CLOSED,
        /** Only the requests of the node itself, which come through {@link #append}. */
        OWN_ENTRIES,
        OPEN
    }

    /** Takes the requests from the queue, and offers other entries in their place. On the loop. */
    public interface Stage {

        /** There may be requests, or the role has changed. */
        void wake();

        /** Fails the commands that it has taken and not offered. */
        void close(RaftException cause);
    }

    /** @param logTime supplies the log's time, if this node leads */
    public ProposalQueue(RaftLoop loop, NodeId self, RaftLimits limits, LongSupplier logTime) {
        this.loop = loop;
        this.outcomes = new EntryOutcomes<>(self);
        this.limits = limits;
        this.logTime = logTime;
    }

    /**
     * Proposes a command on subscription, which may happen on any thread; signals on the loop.
     *
     * @param claim called once, right before the command is proposed; false withdraws it, and the result is then empty
     * @param end called once, when nothing of the command waits here any more, even if its subscriber has left
     */
    public Mono<R> submit(Proposal command, BooleanSupplier claim, Runnable end) {
        return Mono.create(sink -> enqueue(new Pending<>(command, claim, ProposalQueue::result, sink, end)));
    }

    /**
     * Proposes a command of another process, on subscription. If its ticket is pending, it gets the outcome of that
     * command.
     *
     * @param admit called on subscription; throws, or returns what to call at the end
     * @param refusal if not null, the command fails with this unless its ticket is pending
     */
    public Mono<R> submit(Proposal command, Supplier<Runnable> admit, @Nullable Supplier<RaftException> refusal) {
        return Mono.create(sink -> {
            Pending<R, R> pending = new Pending<>(command, () -> true, ProposalQueue::result, sink, admit.get());
            pending.isRepeatable = command.session() != 0;
            pending.refusal = refusal;
            enqueue(pending);
        });
    }

    /** Answers a member that asks whether its command is pending here; from any thread. */
    public Mono<Bytes> answerIsPending(Bytes question) {
        return loop.call(() -> {
            collect();
            return tickets.answer(question);
        });
    }

    /** Proposes an entry that is no command, and returns its index. It is not withdrawn if its subscriber leaves. */
    public Mono<Long> append(Proposal entry, Runnable end) {
        return Mono.create(sink -> {
            Pending<R, Long> pending = new Pending<>(entry, () -> true, (index, applied) -> index, sink, end);
            pending.isOwn = true;
            enqueue(pending);
        });
    }

    /** Sets what is proposed from now on. */
    public void gate(Gate next) {
        gate = next;
        passHeld();
    }

    private void passHeld() {
        if (held.isEmpty()) {
            return;
        }
        List<PendingEntries<R>> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(this::add);
        loop.execute(this::offerAll);
    }

    private void add(PendingEntries<R> request) {
        boolean passes = gate == Gate.OPEN
                || (gate == Gate.OWN_ENTRIES && request.isOwn)
                || closed != null
                || loop.view().role() != Role.LEADER;
        (passes ? queue : held).add(request);
    }

    /** Proposes the opening of a session, and returns its number. */
    public Mono<Long> openSession(Proposal entry, Runnable end) {
        return Mono.create(
                sink -> enqueue(new Pending<>(entry, () -> true, (index, applied) -> applied.session(), sink, end)));
    }

    /** Queues a request; from any thread. */
    void enqueue(PendingEntries<R> pending) {
        arriving.add(pending);
        if (isScheduled.compareAndSet(false, true)) {
            loop.execute(this::offerAll);
        }
    }

    /** Lets a stage take the requests from now on. */
    public void passThrough(Stage next) {
        stage = next;
    }

    /** Sets which commands may pass those that wait for the stage. */
    public void letPass(Predicate<Bytes> isUrgent) {
        isUrgentCommand = isUrgent;
    }

    /** Whether a request is a single urgent command, or opens a session, which such a command may be waiting for. */
    public boolean isUrgent(PendingEntries<R> request) {
        if (request.isUrgent == null) {
            List<Proposal> only = new ArrayList<>(1);
            if (request.count() == 1) {
                request.addTo(only);
            }
            request.isUrgent = !only.isEmpty() && isUrgent(only.get(0));
        }
        return request.isUrgent;
    }

    private boolean isUrgent(Proposal entry) {
        return entry.type() == EntryType.COMMAND
                ? isUrgentCommand.test(entry.payload())
                : entry.type() == EntryType.OPEN_SESSION;
    }

    /** The first urgent requests, wherever they are in the queue, without those that are withdrawn. */
    public List<PendingEntries<R>> takeUrgent(int maxCount) {
        collect();
        List<PendingEntries<R>> found = new ArrayList<>();
        for (Iterator<PendingEntries<R>> all = queue.iterator(); all.hasNext() && found.size() < maxCount; ) {
            PendingEntries<R> next = all.next();
            if (isUrgent(next)) {
                all.remove();
                found.add(next);
            }
        }
        found.removeIf(request -> !request.taken());
        return found;
    }

    public boolean isEmpty() {
        return queue.isEmpty() && arriving.isEmpty();
    }

    public long logTime() {
        return logTime.getAsLong();
    }

    private void offerAll() {
        isScheduled.set(false);
        if (stage != null && closed == null) {
            collect();
            stage.wake();
            return;
        }
        int maxBytes = limits.batchBytes();
        for (List<PendingEntries<R>> batch = take(maxBytes); !batch.isEmpty(); batch = take(maxBytes)) {
            offerBatch(batch);
        }
    }

    /**
     * Gives these requests to the core at once, so that all or none of them get consecutive places in the log.
     *
     * @param writeBytes they are given in pieces of about this size, so that none looks like a stall of a narrow disk
     */
    public void offer(List<PendingEntries<R>> requests, long writeBytes) {
        Queue<PendingEntries<R>> rest = new ArrayDeque<>(requests);
        while (!rest.isEmpty()) {
            offerBatch(take(rest, Math.min(writeBytes, limits.batchBytes())));
        }
    }

    private void offerBatch(List<PendingEntries<R>> batch) {
        outcomes.onOffered(batch);
        if (closed != null) {
            outcomes.onRefused(StatusPublisher.ended(closed));
            return;
        }
        List<Proposal> proposals = new ArrayList<>(batch.size());
        for (PendingEntries<R> pending : batch) {
            pending.addTo(proposals);
        }
        loop.step(new Proposed(proposals, logTime()));
    }

    /** The next batch of requests, without those that are withdrawn. */
    public List<PendingEntries<R>> take(long maxBytes) {
        collect();
        return take(queue, maxBytes);
    }

    private void collect() {
        for (PendingEntries<R> next = arriving.poll(); next != null; next = arriving.poll()) {
            PendingEntries<R> admitted = next.isRepeatable || next.refusal != null ? tickets.admit(next) : next;
            if (admitted != null) {
                add(admitted);
            }
        }
    }

    private List<PendingEntries<R>> take(Queue<PendingEntries<R>> from, long maxBytes) {
        List<PendingEntries<R>> batch = new ArrayList<>();
        int count = 0;
        int bytes = 0;
        for (PendingEntries<R> next = from.peek(); next != null; next = from.peek()) {
            if (count > 0 && (count + next.count() > limits.batchEntryCount() || bytes >= maxBytes)) {
                break;
            }
            from.poll();
            if (next.taken()) {
                batch.add(next);
                count += next.count();
                bytes += next.byteCount();
            }
        }
        return batch;
    }

    /** The core took the batch: now each request waits for its index. */
    public void accepted(Accepted effect) {
        outcomes.onAppended(effect.firstIndex());
    }

    /** This node does not lead, or hands over its leadership. */
    public void notAccepted() {
        outcomes.onRefused(StatusPublisher.notLeading(loop.view()));
    }

    /** Answers the request that waits for this entry, if there is one. */
    public void applied(long index, Applied<R> applied) {
        lastApplied = index;
        outcomes.onApplied(index, applied);
    }

    /** The role has changed, so the entries that were offered or appended get an unknown outcome. */
    public void leadershipLost() {
        outcomes.onLeadershipLost();
        passHeld();
        if (stage != null) {
            stage.wake();
        }
    }

    /** Fails all requests, now and from now on. */
    public void close(RaftException cause) {
        closed = cause;
        leadershipLost();
        if (stage != null) {
            stage.close(StatusPublisher.ended(cause));
        }
        offerAll();
    }

    /** An index that covers each proposal which has its result; from any thread. */
    public long lastApplied() {
        return lastApplied;
    }

    static <R> R result(long index, Applied<R> applied) {
        return EntryOutcomes.result(applied);
    }

    /** Turns an applied entry into the answer, or throws a {@link RaftException} as the answer. */
    interface Answer<R, T> {

        T of(long index, Applied<R> applied);
    }

    /** A request for one entry. */
    static final class Pending<R, T> extends PendingEntries<R> {

        private final Proposal proposal;
        private final BooleanSupplier claim;
        private final Answer<R, T> answer;
        private final MonoSink<T> sink;
        private final Runnable end;

        Pending(Proposal proposal, BooleanSupplier claim, Answer<R, T> answer, MonoSink<T> sink, Runnable end) {
            this.proposal = proposal;
            this.claim = claim;
            this.answer = answer;
            this.sink = sink;
            this.end = end;
            sink.onCancel(this);
        }

        @Override
        public int count() {
            return 1;
        }

        @Override
        public int byteCount() {
            return proposal.entryBytes();
        }

        @Override
        public void addTo(List<Proposal> proposals) {
            proposals.add(proposal);
        }

        @Override
        public boolean taken() {
            boolean isTaken = !isDisposed() && claim.getAsBoolean();
            if (!isTaken) {
                end.run();
                sink.success();
            }
            return isTaken;
        }

        @Override
        public void applied(int position, long index, Applied<R> applied) {
            T value;
            try {
                value = answer.of(index, applied);
            } catch (RaftException refused) {
                failed(position, refused);
                return;
            }
            end.run();
            sink.success(value);
        }

        @Override
        public void failed(int position, RaftException cause) {
            end.run();
            if (!isDisposed()) {
                sink.error(cause);
            }
        }
    }
}
