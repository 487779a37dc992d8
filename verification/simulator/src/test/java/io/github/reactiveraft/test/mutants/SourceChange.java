package io.github.reactiveraft.test.mutants;

import com.github.difflib.UnifiedDiffUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;

/**
 * What a patch does to one file.
 *
 * @param path the file, from the project's root
 * @param hunks those that change more than comments and layout
 */
record SourceChange(String path, List<Hunk> hunks) {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();
    private static final String OLD = "--- a/";
    private static final String NEW = "+++ b/";

    /** One place as it is and as it would be, both with the lines around the change. */
    record Hunk(int line, JavaCode before, JavaCode after) {}

    /** A hunk, and the number of the file's token at which it begins. */
    private record Placed(Hunk hunk, int start) {}

    /** Whether a file's part of a patch begins with these two lines. */
    static boolean isHead(String line, String next) {
        return line.startsWith(OLD) && next.startsWith(NEW);
    }

    static SourceChange parse(List<String> lines) {
        String path = lines.get(0).substring(OLD.length()).strip();
        if (!path.equals(lines.get(1).substring(NEW.length()).strip())) {
            throw new IllegalArgumentException("A mutant moves no file: " + lines.get(0) + ", " + lines.get(1));
        }
        List<Hunk> hunks = UnifiedDiffUtils.parseUnifiedDiff(lines).getDeltas().stream()
                .map(delta -> new Hunk(
                        delta.getSource().getPosition() + 1,
                        new JavaCode(delta.getSource().getLines()),
                        new JavaCode(delta.getTarget().getLines())))
                .filter(hunk -> !hunk.before().tokens().equals(hunk.after().tokens()))
                .toList();
        if (hunks.isEmpty()) {
            throw new IllegalArgumentException("No change of the code in " + path);
        }
        return new SourceChange(path, hunks);
    }

    /** The file as it is. */
    List<String> source() {
        try {
            return Files.readAllLines(PROJECT.resolve(path));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /**
     * The file as it would be, for the compiler. The code of each hunk must be there token for token, and in one place
     * only. Line numbers, comments and layout do not count, so that only a change of that code breaks a mutant.
     */
    String applyTo(List<String> source) {
        JavaCode code = new JavaCode(source);
        List<String> tokens = code.tokens();
        List<Placed> places = hunks.stream()
                .map(hunk -> place(hunk, tokens))
                .sorted(Comparator.comparingInt(Placed::start))
                .toList();
        StringJoiner changed = new StringJoiner("\n");
        int copied = 0;
        for (Placed place : places) {
            Hunk hunk = place.hunk();
            if (place.start() < copied) {
                throw refusal(hunk, "overlaps another one");
            }
            changed.add(code.text(copied, place.start()));
            changed.add(hunk.after().text(0, hunk.after().tokens().size()));
            copied = place.start() + hunk.before().tokens().size();
        }
        return changed.add(code.text(copied, tokens.size())).toString();
    }

    private Placed place(Hunk hunk, List<String> tokens) {
        List<String> expected = hunk.before().tokens();
        int start = Collections.indexOfSubList(tokens, expected);
        if (start < 0) {
            throw refusal(hunk, "matches nowhere");
        }
        if (start != Collections.lastIndexOfSubList(tokens, expected)) {
            throw refusal(hunk, "matches more than once, so it needs more code around the change");
        }
        return new Placed(hunk, start);
    }

    private IllegalArgumentException refusal(Hunk hunk, String reason) {
        return new IllegalArgumentException("The hunk at line " + hunk.line() + " of " + path + " " + reason + ":\n"
                + hunk.before().text(0, hunk.before().tokens().size()));
    }
}
