package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Builds a table of speeds from milliseconds. Unless told otherwise, each write and each round trip takes 1 ms. */
public final class Tables {

    private final SortedSet<NodeId> members = new TreeSet<>();
    private final Map<NodeId, Long> writes = new TreeMap<>();
    private final Map<NodeId, Long> writing = new TreeMap<>();
    private final Map<NodeId, Long> pauses = new TreeMap<>();
    private final Map<NodeId, Long> longestPause = new TreeMap<>();
    private final Map<NodeId, Long> best = new TreeMap<>();
    private final Map<NodeId, SortedMap<NodeId, Link>> links = new TreeMap<>();
    private boolean hasFullLink;

    public Tables(int memberCount) {
        IntStream.rangeClosed(1, memberCount).forEach(number -> members.add(id(number)));
        allLinks(1);
    }

    public static NodeId id(int number) {
        return NodeId.of("n" + number);
    }

    public static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    public SortedSet<NodeId> members() {
        return members;
    }

    /** Its disk is busy for ten such writes in each second. */
    public Tables write(int member, long millis) {
        return write(member, millis, Math.min(1000, 10 * millis));
    }

    public Tables write(int member, long millis, long busyMillis) {
        writes.put(id(member), nanos(millis));
        writing.put(id(member), nanos(busyMillis));
        return this;
    }

    public Tables pauses(int member, long millis) {
        return pauses(member, 1, millis);
    }

    /** It has so many pauses of this length in each second. */
    public Tables pauses(int member, int count, long millis) {
        pauses.put(id(member), nanos(count * millis));
        longestPause.put(id(member), nanos(millis));
        return this;
    }

    /** Its round trips were once as short as this. */
    public Tables wasNear(int member) {
        return wasNear(member, 1);
    }

    public Tables wasNear(int member, long millis) {
        best.put(id(member), nanos(millis));
        return this;
    }

    public Tables withFullLink() {
        hasFullLink = true;
        return this;
    }

    public Tables link(int one, int other, long millis) {
        linksOf(id(one)).put(id(other), new Link(nanos(millis), 0, Figures.UNKNOWN));
        linksOf(id(other)).put(id(one), new Link(nanos(millis), 0, Figures.UNKNOWN));
        return this;
    }

    public Tables cut(int one, int other) {
        linksOf(id(one)).remove(id(other));
        linksOf(id(other)).remove(id(one));
        return this;
    }

    public Tables links(int member, long millis) {
        IntStream.rangeClosed(1, members.size())
                .filter(other -> other != member)
                .forEach(other -> link(member, other, millis));
        return this;
    }

    public Tables allLinks(long millis) {
        IntStream.rangeClosed(1, members.size()).forEach(member -> links(member, millis));
        return this;
    }

    /** So many KiB were ahead of n1's pings, and one KiB takes so long on the links that the others have measured. */
    public Tables load(long kib, long millisPerKib) {
        links.forEach((member, own) -> own.replaceAll((peer, link) -> member.equals(id(1))
                ? new Link(link.roundTrip(), kib * Link.KIB, Figures.UNKNOWN)
                : new Link(link.roundTrip(), 0, nanos(millisPerKib))));
        return this;
    }

    private SortedMap<NodeId, Link> linksOf(NodeId member) {
        return links.computeIfAbsent(member, first -> new TreeMap<>());
    }

    public SpeedTable table() {
        SortedMap<NodeId, Figures> rows = new TreeMap<>();
        for (NodeId member : members) {
            SortedMap<NodeId, Link> own = new TreeMap<>(linksOf(member));
            long roundTrip = SpeedTable.untilMajority(
                    member,
                    members,
                    peer -> Optional.ofNullable(own.get(peer))
                            .map(Link::roundTrip)
                            .orElse(-1L));
            rows.put(
                    member,
                    new Figures(
                            pauses.getOrDefault(member, 0L),
                            longestPause.getOrDefault(member, 0L),
                            writes.getOrDefault(member, nanos(1)),
                            writing.getOrDefault(member, nanos(10)),
                            roundTrip,
                            best.getOrDefault(member, roundTrip),
                            member.equals(id(1)),
                            hasFullLink,
                            own));
        }
        return new SpeedTable(rows);
    }
}
