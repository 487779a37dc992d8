package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.session.Fields;
import java.time.Duration;

/**
 * A member that is much slower than the others, as it is reported.
 *
 * @param own the member's figure in its latest slow round
 * @param others the figure of the others in that round
 * @param hasLed whether the member led in one of its slow rounds
 */
public record Slowness(Kind kind, Duration own, Duration others, Evidence evidence, boolean hasLed) {

    /** What is slow. The names are on the wire. */
    public enum Kind {
        /** For how much of each second the process does nothing. */
        PAUSES,
        /** How long a write of the log takes. */
        DISK,
        /** A round trip that has been much shorter since the member started. */
        LINK,
        /** A round trip that has always been that long. This is no fault. */
        DISTANCE
    }

    /** Whether an operator should look at it. */
    public boolean isFault() {
        return kind != Kind.DISTANCE;
    }

    /** Says what is slow, with both figures, in words that follow the member's name in a sentence. */
    public String describe() {
        String what = switch (kind) {
            case PAUSES -> "is slow because of pauses: it is paused for %s of each second";
            case DISK -> "has a slow disk: a write takes %s";
            case LINK, DISTANCE -> "has a slow network link: a round trip takes %s";
        };
        return what.replace("%s", own.toMillis() + " ms") + ", against " + others.toMillis() + " ms on other members";
    }

    /** Encodes this as one line. Its last field is unused, but readers require it. */
    public String encode() {
        return Fields.line(
                kind,
                own.toNanos(),
                others.toNanos(),
                evidence.score(),
                evidence.isConfirmed() ? 1 : 0,
                evidence.quietCount(),
                hasLed,
                false);
    }

    /** Throws {@link IllegalArgumentException} if the fields are malformed. */
    public static Slowness decode(Fields in) {
        Kind kind = Kind.valueOf(in.text());
        long own = in.number();
        Duration others = Duration.ofNanos(in.number());
        boolean isOfHang = kind == Kind.DISK && own >= Evidence.HANG_NANOS;
        Evidence evidence = new Evidence((int) in.number(), in.number() > 0, (int) in.number(), isOfHang);
        return new Slowness(kind, Duration.ofNanos(own), others, evidence, in.flag());
    }
}
