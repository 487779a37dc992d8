package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.DataCheck;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.UserCodeGuard;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * One replica: the application's state machine and the client sessions around it. On one thread at a time, like the
 * state machine.
 *
 * @param <C> commands
 * @param <R> results and change events
 */
public final class Replica<C, R> {

    private final StateMachine<C, ?, R> machine;
    private final Codec<R> results;
    private final Runnable beforeChange;
    private final boolean usesDigests;
    private final Tuning tuning;
    private SessionTable<R> sessions;
    private final int understoodVersion;
    private final @Nullable LeaderExecution execution;
    private final CommandParts parts = new CommandParts();

    private boolean isInBatch;
    private volatile int commandVersion = 1;
    private volatile @Nullable ClusterIdentity cluster;
    private volatile @Nullable SnapshotDigest restoredDigest;

    public Replica(StateMachine<C, ?, R> machine) {
        this(machine, () -> {});
    }

    /** @param beforeChange runs before the state machine restores a snapshot, and before it applies commands */
    public Replica(StateMachine<C, ?, R> machine, Runnable beforeChange) {
        this(machine, beforeChange, false);
    }

    /** @param usesDigests whether it writes a {@link SnapshotDigest} into snapshots, and reads it from them */
    public Replica(StateMachine<C, ?, R> machine, Runnable beforeChange, boolean usesDigests) {
        this(machine, beforeChange, usesDigests, Tuning.PRODUCTION);
    }

    /** @param tuning must be the same for all replicas */
    public Replica(StateMachine<C, ?, R> machine, Runnable beforeChange, boolean usesDigests, Tuning tuning) {
        this.tuning = tuning;
        this.sessions = new SessionTable<>(tuning);
        this.beforeChange = beforeChange;
        this.usesDigests = usesDigests;
        this.machine = machine;
        this.results = machine.resultCodec();
        this.understoodVersion = machine.commandVersion();
        this.execution = machine.leaderExecution().orElse(null);
    }

    /** See {@link StateMachine#leaderExecution}; from any thread. */
    public Optional<LeaderExecution> execution() {
        return Optional.ofNullable(execution);
    }

    /** See {@link LeaderExecution#compactionIndex}; from any thread. */
    public long compactionIndex() {
        return execution == null ? 0 : execution.compactionIndex();
    }

    /** See {@link DataCheck#foreignData}; from any thread. */
    public Optional<String> foreignData() {
        return DataCheck.of(execution).foreignData();
    }

    /**
     * Throws {@link IllegalStateException} if the data belong to another kind of state machine. Call it when the state
     * has the whole log.
     */
    public void requireOwnData() {
        foreignData().ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
    }

    /** Whether it holds {@link CommandParts}, which a snapshot would lack; from any thread. */
    public boolean isWithinCommand() {
        return parts.isUnfinished();
    }

    /** Whether a command would reach the state machine if it were the next entry, and its session did not expire. */
    public boolean wouldExecute(Proposal command) {
        if (command.session() == 0) {
            return true;
        }
        Session<R> session = sessions.find(command.session());
        long sequence = Ticket.sequence(command.sequence());
        return session != null
                && sequence >= session.replies().unanswered()
                && session.replies().reply(sequence) == null;
    }

    /** The newest command version that the state machine understands; from any thread. */
    public int understoodVersion() {
        return understoodVersion;
    }

    /** See {@link StateMachine#commandVersionAt}. */
    public int allowedVersion(int featureLevel) {
        return Math.min(understoodVersion, machine.commandVersionAt(featureLevel));
    }

    /** The command version in force after the last entry that was applied; from any thread. */
    public int commandVersion() {
        return commandVersion;
    }

    /**
     * Applies the next committed entry.
     *
     * @throws IllegalStateException if the state machine or its command codec threw anything, even an Error: this
     *     replica must not be used any more
     */
    public Applied<R> apply(EntryBatch batch, long index) {
        sessions.expire(batch.timestamp(index));
        if (parts.add(batch, index)) {
            return Applied.nothing();
        }
        Applied<R> applied = switch (batch.type(index)) {
            case NOOP -> switchTo(VersionEntry.version(batch.payload(index)));
            case MEMBERSHIP -> {
                cluster = batch.clusterIdentity(index).orElse(cluster);
                yield Applied.nothing();
            }
            case COMMAND -> batch.session(index) == 0 ? execute(batch, index) : executeOnce(batch, index);
            case OPEN_SESSION -> open(batch, index);
        };
        parts.clear();
        return applied;
    }

    /**
     * Ends the batch of a state machine that blocks, if it was given commands. Its state may be looked at only then.
     *
     * @throws IllegalStateException as {@link #apply} does
     */
    public void endBatch() {
        if (isInBatch && machine instanceof BlockingStateMachine<C, ?, R> blocking) {
            isInBatch = false;
            try {
                blocking.endBatch();
            } catch (Throwable thrown) {
                throw new IllegalStateException("The state machine threw at the end of a batch: " + thrown, thrown);
            }
        }
    }

    private Applied<R> switchTo(int version) {
        requireUnderstood(version);
        commandVersion = Math.max(commandVersion, version);
        if (execution != null && commandVersion >= execution.commandVersion()) {
            execution.switchedOn(commandVersion);
        }
        return Applied.nothing();
    }

    private void requireUnderstood(int version) {
        if (version > understoodVersion) {
            throw new IllegalStateException("Command version " + version
                    + " is in force by the log or its snapshot, but this state machine understands " + understoodVersion
                    + ": upgrade it, or run the kind of state machine that has written the data");
        }
    }

    /** The identity of the cluster as of the last entry that was applied; null if it had none by then. */
    public @Nullable ClusterIdentity cluster() {
        return cluster;
    }

    /**
     * The number of the session that an entry opens. Released clients send no cluster id, so each cluster counts its
     * sessions from a random place. All numbers stay below 2^53, which is exact in JavaScript.
     */
    private long sessionNumber(long index) {
        return cluster == null ? index : (1L << 52) + (cluster.id().low() >>> 13) + index;
    }

    private Applied<R> open(EntryBatch batch, long index) {
        ByteBuffer payload = batch.payload(index).order(ByteOrder.LITTLE_ENDIAN);
        long timeout = payload.remaining() == Long.BYTES ? payload.getLong() : sessions.timeout();
        long number = sessionNumber(index);
        sessions.open(number, timeout, batch.timestamp(index));
        return Applied.opened(number);
    }

    /** Answers a repeated command with its stored reply (thesis §6.3). */
    private Applied<R> executeOnce(EntryBatch batch, long index) {
        Session<R> session = sessions.touch(batch.session(index), batch.timestamp(index));
        if (session == null) {
            return Applied.expired();
        }
        long packed = batch.sequence(index);
        long sequence = Ticket.sequence(packed);
        ReplyCache<R> replies = session.replies();
        sessions.forgetBefore(session, sequence - Ticket.lag(packed));
        if (sequence < replies.unanswered()) {
            return Applied.forgotten();
        }
        CachedReply<R> reply = replies.reply(sequence);
        if (reply != null) {
            return Applied.repeated(reply.result());
        }
        Applied<R> applied = execute(batch, index);
        sessions.answered(session, sequence, new CachedReply<>(applied.result(), byteCount(applied.result())));
        return applied;
    }

    /** Results without an encoding count as empty: they are neither sent to clients nor written to snapshots. */
    private int byteCount(@Nullable R result) {
        try {
            return result == null ? 0 : results.encode(result).length;
        } catch (Throwable unencodable) {
            return 0;
        }
    }

    /** Catches Throwable, because Reactor does not handle every Error. */
    private Applied<R> execute(EntryBatch batch, long index) {
        EntryContext<R> context = new EntryContext<>(batch, index, commandVersion, cluster);
        if (!isInBatch) {
            beforeChange.run();
            isInBatch = true;
        }
        C command = decode(batch, index);
        try {
            @Nullable R result = machine.apply(command, context);
            return Applied.executed(result, context.changes());
        } catch (Throwable thrown) {
            throw new IllegalStateException(
                    "The state machine threw at index " + index + " of term " + batch.term(index) + ": " + thrown,
                    thrown);
        }
    }

    private C decode(EntryBatch batch, long index) {
        try {
            return parts.decode(batch.payload(index), machine.commandCodec());
        } catch (Throwable thrown) {
            throw new IllegalStateException(
                    "The " + NamedCodec.commands(machine).name() + " cannot decode the entry at index " + index
                            + " of term " + batch.term(index) + ": " + thrown,
                    thrown);
        }
    }

    /** Captures sessions and state, see {@link StateMachine#snapshot}. Fails if the state machine throws. */
    public Publisher<ByteBuffer> snapshot() {
        return Flux.concat(sessions(), state());
    }

    /** Captures what comes before the state in a snapshot. */
    public Publisher<ByteBuffer> sessions() {
        long digest = digestForSnapshot();
        return new SessionSnapshotFormat<>(results).chunks(sessions, commandVersion, cluster, digest);
    }

    private Publisher<ByteBuffer> state() {
        try {
            return UserCodeGuard.from(Objects.requireNonNull(machine.snapshot(), "snapshot() returned null"));
        } catch (Throwable thrown) {
            return Flux.error(thrown);
        }
    }

    /**
     * Replaces sessions and state; see {@link StateMachine#restore}. The sessions are replaced only when it completes.
     * A state machine may ignore the chunks, so this method reads the rest.
     */
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return restore(chunks, machine::restore);
    }

    /** The same, with another way to restore the state machine from the chunks that follow the sessions. */
    public Mono<Void> restore(Flux<ByteBuffer> chunks, Function<Flux<ByteBuffer>, Mono<Void>> restorer) {
        beforeChange.run();
        SessionSnapshotReader<R> reader = new SessionSnapshotReader<>(new SessionSnapshotFormat<>(results), tuning);
        Flux<ByteBuffer> state = chunks.map(reader::read)
                .concatWith(Mono.fromSupplier(reader::rest))
                .doOnNext(chunk -> requireUnderstood(reader.commandVersion()))
                .filter(ByteBuffer::hasRemaining);
        return Mono.defer(() -> restoreMachine(state, restorer))
                .then(Mono.defer(() -> reader.isDone() ? Mono.empty() : state.then()))
                .then(Mono.fromRunnable(() -> {
                    parts.clear();
                    sessions = reader.table();
                    cluster = reader.cluster();
                    restoredDigest = usesDigests && declaresDigest(machine) ? reader.digest() : null;
                    switchTo(reader.commandVersion());
                }));
    }

    /** Fails with anything that the state machine throws, even within its own stream, which then never ends. */
    private static Mono<Void> restoreMachine(Flux<ByteBuffer> state, Function<Flux<ByteBuffer>, Mono<Void>> restorer) {
        Sinks.Empty<Void> thrownWithin = Sinks.empty();
        try {
            // The result of tryEmitError does not matter, because only the first error counts.
            Mono<Void> restored = restorer.apply(UserCodeGuard.around(state, thrownWithin::tryEmitError));
            return Mono.firstWithSignal(UserCodeGuard.from(restored).then(), thrownWithin.asMono());
        } catch (Throwable thrown) {
            return Mono.error(thrown);
        }
    }

    /** The digest of the snapshot that was restored last; empty if there is nothing to compare the state with. */
    public Optional<SnapshotDigest> restoredDigest() {
        return Optional.ofNullable(restoredDigest).filter(digest -> digest.check() != SnapshotDigest.Check.VOID);
    }

    /** The state machine's own digest. Any exception from {@code digest()} is passed on. */
    public long stateDigest() {
        return machine.digest();
    }

    /**
     * Whether the state machine overrides {@code digest()}, which a new release of it may no longer do. The value
     * cannot tell, because the digest of an empty state may be 0 too.
     */
    public static boolean declaresDigest(StateMachine<?, ?, ?> machine) {
        try {
            Class<?> owner = machine.getClass().getMethod("digest").getDeclaringClass();
            return owner == ForwardingStateMachine.class
                    ? declaresDigest(((ForwardingStateMachine<?, ?, ?>) machine).wrapped())
                    : owner != StateMachine.class;
        } catch (NoSuchMethodException inNativeImage) {
            return true;
        }
    }

    private long digestForSnapshot() {
        try {
            return usesDigests ? stateDigest() : 0;
        } catch (Throwable reportedAtTheNextComparison) {
            return 0;
        }
    }

    /**
     * Passes on numbers that represent the state and any sessions. They are the same on all replicas.
     *
     * @return the first of them, which is the state machine's own digest
     */
    public long digest(LongConsumer numbers) {
        long own = machine.digest();
        numbers.accept(own);
        if (commandVersion > 1) {
            numbers.accept(commandVersion);
        }
        if (sessions.count() > 0) {
            numbers.accept(sessions.timeout());
            for (Session<R> session : sessions.oldestFirst()) {
                numbers.accept(session.id());
                numbers.accept(session.lastHeard());
                numbers.accept(session.replies().unanswered());
                numbers.accept(session.replies().count());
            }
        }
        return own;
    }

    public int sessionCount() {
        return sessions.openCount();
    }

    /** The size of the results that the sessions keep. */
    public long replyBytes() {
        return sessions.replyBytes();
    }

    /** How many open sessions keep results, and when the last of them times out. */
    public record StoredResults(int sessionCount, Instant expireAt) {}

    public StoredResults storedResults() {
        LongSummaryStatistics heard = sessions.oldestFirst().stream()
                .filter(session -> !session.isEnded() && session.replies().byteCount() > 0)
                .mapToLong(Session::lastHeard)
                .summaryStatistics();
        return heard.getCount() == 0
                ? new StoredResults(0, Instant.EPOCH)
                : new StoredResults((int) heard.getCount(), Instant.ofEpochMilli(heard.getMax() + sessions.timeout()));
    }

    /** See {@link StateMachine#figures}. */
    public SortedMap<String, Long> figures() {
        return new TreeMap<>(machine.figures());
    }
}
