package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.group.SpeedMeter.UNKNOWN;

import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.runtime.internal.group.Slowness.Kind;

/**
 * How fast a member was in one round. All are nanoseconds, or negative if they were not measured.
 *
 * @param writing for how much of each second it was writing
 * @param roundTrip how long it waits for a majority to answer
 * @param bestRoundTrip the shortest of those since it started
 * @param hasLed whether it has led a group
 * @param hasFullLink whether many commands have waited for room on its link to the leader
 */
record Figures(
        long pauses,
        long write,
        long writing,
        long roundTrip,
        long bestRoundTrip,
        boolean hasLed,
        boolean hasFullLink) {

    static final Figures NONE = new Figures(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, false, false);

    long of(Kind kind) {
        return switch (kind) {
            case PAUSES -> pauses;
            case DISK -> write;
            case LINK, DISTANCE -> roundTrip;
        };
    }

    Figures withRoundTrip(long nanos) {
        return equals(NONE) ? this : new Figures(pauses, write, writing, nanos, bestRoundTrip, hasLed, hasFullLink);
    }

    String encode() {
        return Fields.line(pauses, write, writing, roundTrip, bestRoundTrip, hasLed, hasFullLink);
    }

    static Figures decode(Fields in) {
        return new Figures(in.number(), in.number(), in.number(), in.number(), in.number(), in.flag(), in.flag());
    }
}
