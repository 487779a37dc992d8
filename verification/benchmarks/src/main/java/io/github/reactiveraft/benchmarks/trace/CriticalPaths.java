package io.github.reactiveraft.benchmarks.trace;

import io.github.reactiveraft.benchmarks.trace.Mark.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Joins the marks of a client and of three members, and finds what each command waited for: the leader's disk or the
 * faster follower, whichever took longer. There must be one command at a time.
 */
final class CriticalPaths {

    /** A part of a command's way. */
    enum Stage {
        CLIENT_TO_LEADER,
        LEADER_TO_FOLLOWER,
        QUEUE_BEFORE_SYNC,
        SYNC_ON_LEADER,
        SYNC_ON_FOLLOWER,
        WAKE_UP_OF_LOOP,
        FOLLOWER_TO_LEADER,
        APPLY,
        LEADER_TO_CLIENT
    }

    /** @param nanos add up to the length of the call */
    record Command(Mark call, Map<Stage, Long> nanos) {}

    private static final long NEVER = Long.MAX_VALUE;

    private final List<Steps> processes;
    private final NavigableMap<Long, Proposed> proposals = new TreeMap<>();

    private record Proposed(Steps leader, Mark mark) {}

    CriticalPaths(List<List<Mark>> traces) {
        processes = new ArrayList<>();
        for (List<Mark> trace : traces) {
            Steps steps = new Steps(trace);
            processes.add(steps);
            trace.stream()
                    .filter(mark -> mark.kind() == Kind.PROPOSED)
                    .forEach(mark -> proposals.put(mark.at(), new Proposed(steps, mark)));
        }
    }

    /** Empty if some of its marks are missing. */
    Optional<Command> of(Mark call) {
        Map.Entry<Long, Proposed> proposed = proposals.floorEntry(call.at());
        if (proposed == null) {
            return Optional.empty();
        }
        Map<Stage, Long> ends =
                ends(proposed.getValue().leader(), proposed.getValue().mark());
        // The mark follows the answer, which may arrive first.
        ends.merge(Stage.APPLY, call.at(), Math::min);
        ends.put(Stage.LEADER_TO_CLIENT, call.at());
        Map<Stage, Long> nanos = new EnumMap<>(Stage.class);
        long before = call.begunAt();
        for (Map.Entry<Stage, Long> end : ends.entrySet()) {
            if (end.getValue() < before) {
                return Optional.empty();
            }
            nanos.put(end.getKey(), end.getValue() - before);
            before = end.getValue();
        }
        return Optional.of(new Command(call, nanos));
    }

    private Map<Stage, Long> ends(Steps leader, Mark proposed) {
        long index = proposed.value();
        Map<Stage, Long> ends = new EnumMap<>(Stage.class);
        ends.put(Stage.CLIENT_TO_LEADER, proposed.at());
        long acknowledged = leader.when(Kind.ACKNOWLEDGED, index);
        boolean isLeaderLast = leader.when(Kind.PERSISTED, index) > acknowledged;
        Steps last = isLeaderLast
                ? leader
                : processes.stream()
                        .filter(steps -> !steps.equals(leader))
                        .min(Comparator.comparingLong(steps -> steps.when(Kind.PERSISTED, index)))
                        .orElseThrow();
        if (!isLeaderLast) {
            ends.put(Stage.LEADER_TO_FOLLOWER, last.when(Kind.RECEIVED, index));
            ends.put(Stage.FOLLOWER_TO_LEADER, acknowledged);
        }
        ends.put(Stage.QUEUE_BEFORE_SYNC, last.when(Kind.SYNC_BEGUN, index));
        ends.put(isLeaderLast ? Stage.SYNC_ON_LEADER : Stage.SYNC_ON_FOLLOWER, last.when(Kind.SYNC_ENDED, index));
        ends.put(Stage.WAKE_UP_OF_LOOP, last.when(Kind.PERSISTED, index));
        ends.put(Stage.APPLY, leader.when(Kind.APPLIED, index));
        return ends;
    }

    /** When the log of one process first got how far. */
    private static final class Steps {
        private final Map<Kind, NavigableMap<Long, Long>> times = new EnumMap<>(Kind.class);

        Steps(List<Mark> marks) {
            marks.stream()
                    .filter(mark -> when(mark.kind(), mark.value()) == NEVER)
                    .forEach(mark -> of(mark.kind()).put(mark.value(), mark.at()));
        }

        long when(Kind kind, long index) {
            Map.Entry<Long, Long> reached = of(kind).ceilingEntry(index);
            return reached == null ? NEVER : reached.getValue();
        }

        private NavigableMap<Long, Long> of(Kind kind) {
            return times.computeIfAbsent(kind, any -> new TreeMap<>());
        }
    }
}
