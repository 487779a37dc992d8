package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.session.Fields;

/**
 * What pings have shown of the way between two members.
 *
 * @param roundTrip in nanoseconds, behind the data that were under way
 * @param bytesAhead what the link has carried during that round trip
 * @param perKib how many nanoseconds one more KiB would add; negative if no padded ping has shown that
 */
public record Link(long roundTrip, long bytesAhead, long perKib) {

    /** The unit of {@link #perKib}. Fewer bytes than these are taken to delay no ping. */
    public static final int KIB = 1024;

    private static final int MICRO = 1000;

    /** The round trip with so many more bytes ahead; negative if that is not known. */
    long roundTripWith(long byteCount) {
        if (byteCount < KIB) {
            return roundTrip;
        }
        return perKib < 0 ? Figures.UNKNOWN : roundTrip + byteCount / KIB * perKib;
    }

    Link worse(Link other) {
        return new Link(
                Math.max(roundTrip, other.roundTrip),
                Math.max(bytesAhead, other.bytesAhead),
                Math.max(perKib, other.perKib));
    }

    String encode() {
        return Fields.line(roundTrip / MICRO, bytesAhead, perKib < 0 ? Figures.UNKNOWN : perKib / MICRO);
    }

    static Link decode(Fields in) {
        return new Link(in.number() * MICRO, in.number(), in.number() * MICRO);
    }
}
