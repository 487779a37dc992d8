package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.group.Slowness.RATIO;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.runtime.internal.group.Slowness;
import io.github.reactiveraft.core.runtime.internal.group.Slowness.Evidence;
import io.github.reactiveraft.core.runtime.internal.group.Slowness.Kind;
import io.github.reactiveraft.core.runtime.internal.group.SpeedMeter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the figures of each round which members are slow. That takes a ratio, an absolute floor, and five slow
 * rounds in a row, or more if there are good ones between them. It has no clock, stream or I/O.
 */
final class SlownessRules {

    private static final long ROUND_TRIP_FLOOR = Duration.ofMillis(100).toNanos();
    /** Followers keep the queue on a full link short, so a leader's round trip then shows only a part of the wait. */
    private static final long FULL_LINK_FLOOR = ROUND_TRIP_FLOOR / 8;

    private static final long WRITE_FLOOR = Duration.ofMillis(50).toNanos();
    private static final long PAUSES_FLOOR = Duration.ofMillis(120).toNanos();

    private static final long MOSTLY_WRITING = Duration.ofMillis(800).toNanos();

    /** A disk whose writes take twice as long is slow too, if it is busy for so many times as long. */
    private static final int BUSIER_RATIO = 3;

    // A slow round adds to the score, and a good one subtracts 1. The slowness is over at 0.
    private static final int SLOW_SCORE = 2;
    private static final int CONFIRMING_SCORE = 10;
    private static final int MAX_SCORE = 12;

    /** Evidence is dropped after so many rounds without a slow one, also if they had no figures. */
    private static final int MAX_QUIET_ROUNDS = 120;

    /** A member is compared with the worst figure of each other one in so many rounds, because they vary. */
    private static final int COMPARED_ROUNDS = 6;

    /** A member that has had no figure for so many rounds may have become slow unnoticed. */
    private static final int FRESH_ROUNDS = 3;

    /** So many good rounds do not make up for a hang of the disk, so that hangs which recur add up. */
    private static final int HANG_ROUNDS = 15;

    /** Time for a handover, for the clients to move, and for the successor's slowness to be confirmed. */
    private static final int SUCCESSOR_ROUNDS = 13;

    /** After so many rounds another handover is tried, because two members may have been slow by chance. */
    private static final int LOAD_ROUNDS = 900;

    /** Pauses come first, because they also lengthen writes and round trips. */
    private static final List<Kind> MEASURED = List.of(Kind.PAUSES, Kind.DISK, Kind.LINK);

    private final SortedMap<NodeId, Deque<Figures>> history = new TreeMap<>();

    /** The same figures with only the round trips that the members have measured themselves. */
    private final SortedMap<NodeId, Deque<Figures>> toldHistory = new TreeMap<>();

    /**
     * What one round has shown.
     *
     * @param figures of all members; {@link Figures#NONE} for one that has not answered
     * @param roundTripCaps a follower is not blamed for a longer round trip than this
     * @param isNearMajority whether the leader's own links are fast, so that the caps show how fast the followers' are
     * @param queueGrowth how many times as long the leader's queue is as the one that the followers have measured with
     * @param catchingUp the followers that get more entries than all others, and so are not blamed for being slow with
     *     them
     */
    record Round(
            NodeId leader,
            SortedMap<NodeId, Figures> figures,
            Map<NodeId, Long> roundTripCaps,
            boolean isNearMajority,
            double queueGrowth,
            Set<NodeId> catchingUp,
            Set<NodeId> voters) {

        /** A leader that is near a majority sees how fast a follower's link is, also if that has measured nothing. */
        Figures of(NodeId member) {
            Figures told = figures.getOrDefault(member, Figures.NONE);
            Long seen = isNearMajority ? roundTripCaps.get(member) : null;
            return seen == null ? told : told.withRoundTrip(Math.max(told.roundTrip(), seen));
        }

        long capped(NodeId member, long roundTrip) {
            return Math.min(roundTrip, roundTripCaps.getOrDefault(member, Long.MAX_VALUE));
        }
    }

    /** The evidence after one more round. */
    SortedMap<NodeId, Slowness> judge(SortedMap<NodeId, Slowness> before, Round round) {
        history.keySet().retainAll(round.figures().keySet());
        toldHistory.keySet().retainAll(round.figures().keySet());
        round.figures().forEach((member, told) -> {
            remember(history, member, round.of(member));
            remember(toldHistory, member, told);
        });
        SortedMap<NodeId, Slowness> after = new TreeMap<>();
        round.figures().keySet().forEach(member -> {
            Slowness known = before.get(member);
            Slowness next = slowRound(member, round, before);
            if (next == null && known != null) {
                next = quietRound(known, round.of(member).of(known.kind()) >= 0);
            }
            if (next != null) {
                after.put(member, next);
            }
        });
        return after;
    }

    private static void remember(Map<NodeId, Deque<Figures>> in, NodeId member, Figures figures) {
        Deque<Figures> recent = in.computeIfAbsent(member, none -> new ArrayDeque<>());
        recent.addFirst(figures);
        if (recent.size() > COMPARED_ROUNDS) {
            recent.removeLast();
        }
    }

    /** Null if the member was not slow in this round. */
    private @Nullable Slowness slowRound(NodeId member, Round round, SortedMap<NodeId, Slowness> before) {
        Figures figures = round.of(member);
        Slowness known = before.get(member);
        boolean isExcused = round.catchingUp().contains(member) && (known == null || !known.isConfirmed());
        for (Kind measured : isExcused ? List.of(Kind.PAUSES) : MEASURED) {
            long own = measured == Kind.LINK ? round.capped(member, figures.roundTrip()) : figures.of(measured);
            long floor = measured == Kind.LINK ? linkFloor(member, round) : floor(measured);
            long others = own > floor ? ofOthers(member, measured, round) : -1;
            if (others >= 0 && (measured == Kind.DISK ? hasSlowDisk(member, figures, others) : own / RATIO > others)) {
                // A restart makes a member forget how fast its link once was.
                boolean wasFast = own / RATIO > figures.bestRoundTrip()
                        || (known != null && known.kind() == Kind.LINK && known.isConfirmed());
                Kind kind = measured == Kind.LINK && !wasFast ? Kind.DISTANCE : measured;
                Evidence evidence = more(known, figures.hasLed(), kind != Kind.DISK && hasAnotherRecovered(before));
                return new Slowness(kind, Duration.ofNanos(own), Duration.ofNanos(others), evidence);
            }
        }
        return null;
    }

    /** If the others pause too, a round trip may include a pause at each end, which says nothing of the link. */
    private long linkFloor(NodeId member, Round round) {
        long floor = member.equals(round.leader()) ? leadersFloor(round.figures().values().stream()) : floor(Kind.LINK);
        long pauses = ofOthers(member, Kind.PAUSES, round);
        return pauses > PAUSES_FLOOR ? floor + 2 * pauses : floor;
    }

    /** A slow leader that sends one batch at a time makes the others' writes larger, but not their disks busier. */
    private boolean hasSlowDisk(NodeId member, Figures own, long othersWrite) {
        if (own.write() / RATIO > othersWrite) {
            return !hasOnlyLargerWrites(member, own);
        }
        return own.write() / 2 > othersWrite
                && history.keySet().stream()
                        .filter(other -> !other.equals(member))
                        .allMatch(other -> meanWriting(member) > BUSIER_RATIO * meanWriting(other));
    }

    /** A leader may write in one piece what its followers get in many. Then its disk is no busier than theirs. */
    private boolean hasOnlyLargerWrites(NodeId member, Figures own) {
        return own.writing() < MOSTLY_WRITING
                && history.values().stream()
                        .mapToLong(recent -> recent.stream()
                                .mapToLong(Figures::writing)
                                .max()
                                .orElse(0))
                        .filter(writing -> writing > 0)
                        .allMatch(writing -> 2 * writing >= meanWriting(member));
    }

    /** One write may be the work of several rounds. */
    private double meanWriting(NodeId member) {
        return history.getOrDefault(member, new ArrayDeque<>()).stream()
                .mapToLong(Figures::writing)
                .filter(writing -> writing >= 0)
                .average()
                .orElse(0);
    }

    /** The longest round trip at which a leader counts as near its followers, who have told these figures. */
    static long leadersFloor(Stream<Figures> figures) {
        return figures.anyMatch(Figures::hasFullLink) ? FULL_LINK_FLOOR : ROUND_TRIP_FLOOR;
    }

    private static long floor(Kind kind) {
        return switch (kind) {
            case PAUSES -> PAUSES_FLOOR;
            case DISK -> WRITE_FLOOR;
            case LINK, DISTANCE -> ROUND_TRIP_FLOOR;
        };
    }

    /** The lower median of the other voters, or of the learners if no voter has a figure; else negative. */
    private long ofOthers(NodeId member, Kind kind, Round round) {
        // What the leader has seen of the followers' links includes its own.
        boolean isLeadersLink = kind == Kind.LINK && member.equals(round.leader());
        for (boolean ofVoters : List.of(true, false)) {
            long[] ascending = history.keySet().stream()
                    .filter(other -> !other.equals(member) && round.voters().contains(other) == ofVoters)
                    .mapToLong(other -> comparable(isLeadersLink ? toldHistory : history, other, kind, round))
                    .filter(figure -> figure >= 0)
                    .sorted()
                    .toArray();
            if (ascending.length > 0) {
                long median = ascending[(ascending.length - 1) / 2];
                return isLeadersLink ? (long) (median * round.queueGrowth()) : median;
            }
        }
        return -1;
    }

    /** The leader's round trip is no measure for a follower's, because the leader sends no padded pings. */
    private static long comparable(Map<NodeId, Deque<Figures>> in, NodeId other, Kind kind, Round round) {
        Deque<Figures> recent = in.getOrDefault(other, new ArrayDeque<>());
        if (recent.stream().limit(FRESH_ROUNDS).allMatch(figures -> figures.of(kind) < 0)
                || (kind == Kind.LINK && other.equals(round.leader()))) {
            return -1;
        }
        return recent.stream().mapToLong(figures -> figures.of(kind)).max().orElseThrow();
    }

    /** @param mayBeFromLoad whether the work of a leader would explain it; never for disks, since all write the same */
    private static Evidence more(@Nullable Slowness known, boolean leads, boolean mayBeFromLoad) {
        Evidence last = known == null ? new Evidence(0, 0, 0, false, false) : known.evidence();
        int score = Math.min(MAX_SCORE, last.score() + SLOW_SCORE);
        boolean hasLed = leads || last.hasLed();
        if (last.age() > 0) {
            return new Evidence(
                    score, older(last.age()), 0, hasLed, last.isFromLoad() && leads && last.age() < LOAD_ROUNDS);
        }
        boolean isConfirmed = score >= CONFIRMING_SCORE;
        return new Evidence(score, isConfirmed ? 1 : 0, 0, hasLed, isConfirmed && leads && mayBeFromLoad);
    }

    /** Whether a slow leader has just given way, and was fast at once. */
    private static boolean hasAnotherRecovered(SortedMap<NodeId, Slowness> before) {
        return before.values().stream()
                .anyMatch(other -> other.isConfirmed()
                        && other.kind() != Kind.DISK
                        && other.evidence().hasLed()
                        && other.evidence().age() <= SUCCESSOR_ROUNDS
                        && other.evidence().quietCount() > 0);
    }

    /** Null if the slowness is over. */
    private static @Nullable Slowness quietRound(Slowness known, boolean wasMeasured) {
        Evidence last = known.evidence();
        boolean isAfterHang = known.kind() == Kind.DISK
                && known.own().toNanos() >= SpeedMeter.HANG_NANOS
                && last.quietCount() < HANG_ROUNDS;
        Evidence less = new Evidence(
                last.score() - (wasMeasured && !isAfterHang ? 1 : 0),
                older(last.age()),
                last.quietCount() + 1,
                last.hasLed(),
                last.isFromLoad());
        return less.score() <= 0 || less.quietCount() > MAX_QUIET_ROUNDS
                ? null
                : new Slowness(known.kind(), known.own(), known.others(), less);
    }

    private static int older(int age) {
        return age == 0 ? 0 : Math.min(age, LOAD_ROUNDS) + 1;
    }
}
