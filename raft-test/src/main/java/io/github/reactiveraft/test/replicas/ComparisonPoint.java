package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.replicated.VersionEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The place behind one command, at which all replicas are to be the same: the command, and what was seen of the first
 * replica that came here.
 */
final class ComparisonPoint {

    /** A state machine cannot see the members. */
    private static final Membership ANY_MEMBERS = new Membership(new TreeSet<>(List.of(NodeId.of("n1"))));

    private final long index;
    private final long term;
    private final long timestamp;
    private final int version;
    private final @Nullable ClusterId cluster;
    private final Codec<?> codec;
    private final Bytes command;
    private @Nullable Seen seen;

    /**
     * The replica that has produced an output.
     *
     * @param restoredUpTo up to which index its state came from a snapshot, 0 for none
     * @param startedAfter the index of the last command that any replica had applied when this one was started
     */
    record Source(String name, long restoredUpTo, long startedAfter) {

        static final Source NOBODY = new Source("", 0, 0);
    }

    /** Something that was put out, and by whom. */
    record Said(Output output, Source source) {}

    private record Seen(List<Output> outputs, Source source, Map<StateProbe, Said> probes) {}

    /** What is said of something at this point. */
    private record At(String what, ComparisonPoint point) {
        @Override
        public String toString() {
            return what + point;
        }
    }

    /** @param context null for the place before all commands */
    ComparisonPoint(@Nullable ApplyContext<?> context, Codec<?> codec, Bytes command) {
        this.index = context == null ? 0 : context.index();
        this.term = context == null ? 0 : context.term();
        this.timestamp = context == null ? 0 : context.timestamp().toEpochMilli();
        this.version = context == null ? 1 : context.commandVersion();
        this.cluster = context == null ? null : context.clusterId().orElse(null);
        this.codec = codec;
        this.command = command;
    }

    private ComparisonPoint(ComparisonPoint last, ComparisonPoint repeated) {
        this.index = last.index + 1;
        this.term = last.term;
        this.timestamp = last.timestamp + 1;
        this.version = last.version;
        this.cluster = last.cluster;
        this.codec = repeated.codec;
        this.command = repeated.command;
    }

    /** A point that repeats this point's command as the entry after the given point. */
    ComparisonPoint repeatedAfter(ComparisonPoint last) {
        return new ComparisonPoint(last, this);
    }

    long index() {
        return index;
    }

    int commandLength() {
        return command.length();
    }

    /** The command version that was in force. */
    int version() {
        return version;
    }

    /** Applies the command, with the version and the cluster id that were in force. */
    <R> Applied<R> applyTo(Replica<?, R> replica) {
        if (version > replica.commandVersion()) {
            replica.apply(entry(VersionEntry.of(version)), index);
        }
        if (cluster != null) {
            replica.apply(entry(Proposal.membership(ANY_MEMBERS, ClusterIdentity.of(cluster))), index);
        }
        Applied<R> applied = replica.apply(entry(Proposal.command(command)), index);
        replica.endBatch();
        return applied;
    }

    private EntryBatch entry(Proposal proposal) {
        return EntryBatch.encode(index, term, timestamp, List.of(proposal));
    }

    /** The name of something at this point, made when somebody reads it. */
    Object name(String what) {
        return new At(what, this);
    }

    /** The first replica is here. */
    void open(List<Output> outputs, Source source) {
        seen = new Seen(outputs, source, new LinkedHashMap<>());
    }

    /** Forgets what was seen here, but not the command. */
    void close() {
        seen = null;
    }

    /** Whether there is something to compare with. */
    boolean isOpen() {
        return seen != null;
    }

    /** What the command made the first replica put out: its result, then its changes. */
    List<Output> outputs() {
        return seen == null ? List.of() : seen.outputs();
    }

    /** The first replica that was here. */
    Source source() {
        return seen == null ? Source.NOBODY : seen.source();
    }

    /** What was asked here, with the first answers; to be added to. */
    Map<StateProbe, Said> probes() {
        return seen == null ? new LinkedHashMap<>() : seen.probes();
    }

    /** The command and its index. */
    @Override
    public String toString() {
        return index == 0
                ? "a new state machine"
                : "command " + Shown.text(new Output("", codec, command).value()) + " at index " + index;
    }
}
