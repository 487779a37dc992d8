package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.replicated.CommandParts;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import reactor.core.publisher.Mono;

/**
 * One batch of a {@link LeaderExecution}: turns requested entries into those for the log. It is made on the state
 * machine's thread, and run on a handlers' thread.
 */
final class ExecutionBatch implements LeaderExecution.Context {

    /** A batch ends after this time, so that its first answers do not wait long for its last ones. */
    private static final long TURN_NANOS = Duration.ofMillis(20).toNanos();

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private final GroupContext group;
    private final Plan plan;
    private final boolean[] isSkipped;
    private final LeaderExecution.Batch batch;
    private volatile boolean isClosed;
    private long index;
    private long begunAt;
    private boolean isEnded;

    /** What a leader is about to execute, and where its log ends. */
    record Plan(List<Proposal> requests, long term, long lastIndex, Instant timestamp) {}

    private record Sent(long session, long sequence) {
        static final Comparator<Sent> ORDER =
                Comparator.comparingLong(Sent::session).thenComparingLong(Sent::sequence);
    }

    ExecutionBatch(GroupContext group, Replica<?, ?> replica, Plan plan) {
        this.group = group;
        this.plan = plan;
        this.isSkipped = skipped(replica, plan.requests());
        this.batch = replica.execution().orElseThrow().begin();
    }

    /** The writes of a repeated command would not be installed, and so neither would those of all after it. */
    private static boolean[] skipped(Replica<?, ?> replica, List<Proposal> requests) {
        boolean[] skipped = new boolean[requests.size()];
        Set<Sent> seen = new TreeSet<>(Sent.ORDER);
        for (int i = 0; i < skipped.length; i++) {
            Proposal request = requests.get(i);
            skipped[i] = request.session() != 0
                    && !(replica.wouldExecute(request)
                            && seen.add(new Sent(request.session(), Ticket.sequence(request.sequence()))));
        }
        return skipped;
    }

    /**
     * The entries for each of the first requests, on any thread; none if a handler was overdue. Fails if the state
     * machine does.
     */
    Mono<List<List<Proposal>>> run() {
        Mono<List<List<Proposal>>> executed =
                Mono.create(sink -> sink.onCancel(group.handlers().schedule(() -> {
                    try {
                        sink.success(executeAll());
                    } catch (Throwable thrown) {
                        // Nobody waits for an abandoned thread, and it fails just because its state was taken away.
                        if (!isClosed) {
                            sink.error(new IllegalStateException(
                                    "The state machine threw on the leader: " + thrown, thrown));
                        }
                    }
                })));
        Mono<List<List<Proposal>>> overdue = Mono.delay(CHECK_INTERVAL, group.loop())
                .filter(waited -> batch.isOverdueAfter(CHECK_INTERVAL))
                .repeatWhenEmpty(again -> again)
                .map(abandoned -> List.of());
        return Mono.firstWithSignal(overdue, executed);
    }

    private List<List<Proposal>> executeAll() {
        List<List<Proposal>> logged = new ArrayList<>(isSkipped.length);
        begunAt = group.time().nanos();
        index = plan.lastIndex() + 1;
        long byteCount = 0;
        do {
            List<Proposal> entries = execute(logged.size());
            logged.add(entries);
            index += entries.size();
            for (Proposal entry : entries) {
                byteCount += entry.entryBytes();
            }
        } while (logged.size() < isSkipped.length && byteCount < group.limits().windowBytes() && !isTimeUp());
        return logged;
    }

    private List<Proposal> execute(int position) {
        Proposal request = plan.requests().get(position);
        if (request.type() != EntryType.COMMAND) {
            return List.of(request);
        }
        ByteBuffer writes = isSkipped[position]
                ? batch.skip()
                : batch.execute(request.payload().buffer(), this);
        return CommandParts.of(request, Bytes.copyOf(writes), group.limits().entryBytes());
    }

    void close() {
        isClosed = true;
        batch.close();
    }

    @Override
    public long term() {
        return plan.term();
    }

    @Override
    public Instant timestamp() {
        return plan.timestamp();
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long applyIndex(int byteCount) {
        return index + CommandParts.countBeforeLast(byteCount, group.limits().entryBytes());
    }

    @Override
    public void endBatch() {
        isEnded = true;
    }

    @Override
    public boolean isTimeUp() {
        return isClosed || isEnded || group.time().nanos() - begunAt >= TURN_NANOS;
    }
}
