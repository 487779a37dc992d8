package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Fields;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * How fast a member was in one round. Times are nanoseconds, or negative if they were not measured.
 *
 * @param pauses for how much of each second its process did nothing
 * @param longestPause the longest time for which it did nothing
 * @param write how long a write of its log took
 * @param writing for how much of each second it was writing
 * @param roundTrip how long it waits for a majority to answer
 * @param bestRoundTrip the shortest of those since it started
 * @param hasLed whether it has led a group
 * @param hasFullLink whether many commands have waited for room on its link to the leader
 * @param links to the members that have answered it lately
 */
public record Figures(
        long pauses,
        long longestPause,
        long write,
        long writing,
        long roundTrip,
        long bestRoundTrip,
        boolean hasLed,
        boolean hasFullLink,
        SortedMap<NodeId, Link> links) {

    /** For a figure that was not measured. */
    public static final long UNKNOWN = -1;

    public static final Figures NONE = new Figures(
            UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, false, false, Collections.emptySortedMap());

    /** Only the shortest links are sent, so that a table of many hosts stays small. */
    private static final int MOST_SENT_LINKS = 12;

    /** Whether the member has figures: false while a snapshot excuses any slowness, and if it has not answered. */
    public boolean isMeasured() {
        return pauses >= 0;
    }

    /** The most bytes that were ahead of a ping on any of its links. */
    public long bytesAhead() {
        return links.values().stream().mapToLong(Link::bytesAhead).max().orElse(0);
    }

    public Figures withoutWrites() {
        return new Figures(
                pauses, longestPause, UNKNOWN, UNKNOWN, roundTrip, bestRoundTrip, hasLed, hasFullLink, links);
    }

    /** Combines this round with a later one, by taking the worse value of each figure. */
    Figures worse(Figures later) {
        SortedMap<NodeId, Link> all = new TreeMap<>(links);
        later.links.forEach((peer, link) -> all.merge(peer, link, Link::worse));
        return new Figures(
                Math.max(pauses, later.pauses),
                Math.max(longestPause, later.longestPause),
                Math.max(write, later.write),
                Math.max(writing, later.writing),
                Math.max(roundTrip, later.roundTrip),
                later.isMeasured() ? later.bestRoundTrip : bestRoundTrip,
                hasLed || later.hasLed,
                hasFullLink || later.hasFullLink,
                all);
    }

    public String encode() {
        return Fields.line(pauses, write, writing, roundTrip, bestRoundTrip, hasLed, hasFullLink, longestPause)
                + links.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Link::roundTrip)))
                        .limit(MOST_SENT_LINKS)
                        .map(link -> " " + link.getKey() + " " + link.getValue().encode())
                        .collect(Collectors.joining());
    }

    /** Throws {@link IllegalArgumentException} if the fields are malformed. */
    public static Figures decode(Fields in) {
        long pauses = in.number();
        long write = in.number();
        long writing = in.number();
        long roundTrip = in.number();
        long bestRoundTrip = in.number();
        boolean hasLed = in.flag();
        boolean hasFullLink = in.flag();
        // The message of a member that times no links ends here.
        long longestPause = in.hasMore() ? in.number() : pauses;
        return new Figures(
                pauses, longestPause, write, writing, roundTrip, bestRoundTrip, hasLed, hasFullLink, links(in));
    }

    private static SortedMap<NodeId, Link> links(Fields in) {
        SortedMap<NodeId, Link> links = new TreeMap<>();
        while (in.hasMore()) {
            links.put(in.host(), Link.decode(in));
        }
        return links;
    }
}
