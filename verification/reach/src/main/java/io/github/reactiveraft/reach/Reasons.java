package io.github.reactiveraft.reach;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A checked-in list that explains untaken branches, or harmless mutants. */
final class Reasons {

    private static final Pattern ENTRY = Pattern.compile(
            "in: (.+)\nline: (.+)\n(?:occurrence: (\\d{1,6})\n)?what: (.+)\nreason: (\\S.*(?:\n +\\S.*)*)");

    private final Set<Key> keys = new LinkedHashSet<>();

    /**
     * What an entry explains.
     *
     * @param place the line
     * @param what how many of its branches are untaken, or how it is mutated
     */
    record Key(SourceLine.Place place, String what) {

        /** The entry for the list, in which only the reason is missing. */
        String entry() {
            String occurrence = place.occurrence() == 1 ? "" : "occurrence: " + place.occurrence() + "\n";
            return "in: " + place.method() + "\nline: " + place.text() + "\n" + occurrence + "what: " + what
                    + "\nreason:\n";
        }

        @Override
        public String toString() {
            return place.method() + ", " + what + ": " + place.text();
        }
    }

    Reasons(Path file) throws IOException {
        String text = Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
        for (String block : text.split("\n{2,}", -1)) {
            if (!block.isBlank() && !keys.add(parse(block.strip(), file))) {
                throw new IllegalArgumentException(file + " has this entry twice:\n" + block);
            }
        }
    }

    boolean explains(Key key) {
        return keys.contains(key);
    }

    /** Prints the entries that explain none of these. */
    void printStale(Collection<Key> existing, PrintWriter out) {
        Set<Key> stale = new LinkedHashSet<>(keys);
        stale.removeAll(new HashSet<>(existing));
        stale.forEach(key -> out.println("Stale entry: " + key));
    }

    private static Key parse(String block, Path file) {
        Matcher entry = ENTRY.matcher(block);
        if (!entry.matches()) {
            throw new IllegalArgumentException("An entry of " + file
                    + " needs the lines in, line, what and reason, none of them empty:\n" + block);
        }
        int occurrence = entry.group(3) == null ? 1 : Integer.parseInt(entry.group(3));
        return new Key(new SourceLine.Place(entry.group(1), entry.group(2), occurrence), entry.group(4));
    }
}
