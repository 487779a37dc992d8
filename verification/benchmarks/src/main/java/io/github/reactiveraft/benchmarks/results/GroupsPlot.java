package io.github.reactiveraft.benchmarks.results;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plots throughput over the number of groups, with a line for each system. Both axes are logarithmic. */
public final class GroupsPlot {

    private static final List<String> COLOURS = List.of("#0072b2", "#d55e00", "#009e73");
    private static final int LEFT = 80;
    private static final int RIGHT = 550;
    private static final int TOP = 45;
    private static final int BOTTOM = 305;

    private final Map<String, SortedMap<Integer, Long>> systems = new LinkedHashMap<>();

    /** A plot without points. */
    public GroupsPlot() {}

    /** Adds a point, or replaces the one of this system and number of groups. A throughput of 0 is drawn as 1. */
    public void put(String system, int groups, long perSecond) {
        systems.computeIfAbsent(system, any -> new TreeMap<>()).put(groups, Math.max(1, perSecond));
    }

    /** Whether it has no point. */
    public boolean isEmpty() {
        return systems.isEmpty();
    }

    /** The image; there must be a point. */
    public String svg() {
        SortedSet<Integer> groups = new TreeSet<>();
        SortedSet<Long> rates = new TreeSet<>();
        for (SortedMap<Integer, Long> line : systems.values()) {
            groups.addAll(line.keySet());
            rates.addAll(line.values());
        }
        Axis x = new Axis(groups.first(), Math.max(groups.last(), groups.first() + 1), LEFT, RIGHT);
        Axis y = new Axis(decade(rates.first()), 10 * decade(rates.last()), BOTTOM, TOP);
        StringBuilder svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 360" font-family="sans-serif" font-size="13">
                <rect width="640" height="360" fill="white"/>
                """);
        svg.append(text(LEFT, TOP - 20, "start", "black", "commands per second (logarithmic)"));
        svg.append(text((LEFT + RIGHT) / 2, BOTTOM + 42, "middle", "black", "busy groups"));
        groups.forEach(count -> svg.append(text(x.at(count), BOTTOM + 20, "middle", "black", count.toString())));
        for (long rate = y.least(); rate <= y.most(); rate *= 10) {
            svg.append("<path d='M" + LEFT + " " + y.at(rate) + "H" + RIGHT + "' stroke='#ddd'/>\n");
            svg.append(text(LEFT - 10, y.at(rate) + 4, "end", "black", String.format(Locale.ROOT, "%,d", rate)));
        }
        int number = 0;
        for (Map.Entry<String, SortedMap<Integer, Long>> system : systems.entrySet()) {
            String colour = COLOURS.get(number % COLOURS.size());
            StringBuilder line = new StringBuilder();
            system.getValue().forEach((count, rate) -> {
                line.append(x.at(count)).append(',').append(y.at(rate)).append(' ');
                svg.append("<circle cx='" + x.at(count) + "' cy='" + y.at(rate) + "' r='4' fill='" + colour + "'/>\n");
            });
            svg.append("<polyline points='" + line + "' fill='none' stroke-width='2' stroke='" + colour + "'/>\n");
            svg.append(text(RIGHT + 20, TOP + 4 + 20 * number, "start", colour, system.getKey()));
            number++;
        }
        return svg.append("</svg>\n").toString();
    }

    private static long decade(long value) {
        return value < 10 ? 1 : 10 * decade(value / 10);
    }

    private static String text(int x, int y, String anchor, String colour, String text) {
        return "<text x='" + x + "' y='" + y + "' text-anchor='" + anchor + "' fill='" + colour + "'>" + text
                + "</text>\n";
    }

    private record Axis(long least, long most, int from, int to) {

        int at(long value) {
            return from
                    + (int) Math.round(
                            (to - from) * Math.log((double) value / least) / Math.log((double) most / least));
        }
    }
}
