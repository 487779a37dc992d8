package io.github.reactiveraft.release;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry in the list of the released tests that need not pass.
 *
 * @param method empty if the whole class is not run
 * @param words that the failure must contain, so that the entry cannot excuse another failure of the same test
 */
record ListedTest(Reason reason, String className, String method, String words) {

    static final Path PAGE = Path.of("released-tests.md");

    private static final Pattern LINK = Pattern.compile("]\\(\\.\\./\\.\\./(CHANGELOG\\.md|docs/internals/adr/\\d)");
    private static final Pattern FAILING = Pattern.compile("\\* `([\\w.]+)#(\\w*)` fails with `([^`]+)`");
    private static final Pattern CLASS = Pattern.compile("\\* `([\\w.]+)`");

    enum Reason {
        WRONG_RESULT("Wrong result"),
        DELIBERATE_CHANGE("Deliberate change"),
        INTERNALS("Internals"),
        NOT_RUN("Not run");

        private final String heading;

        Reason(String heading) {
            this.heading = heading;
        }

        private static Reason of(String heading) {
            return Stream.of(values())
                    .filter(reason -> heading.startsWith(reason.heading + ": "))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("This heading names no known reason: " + heading));
        }
    }

    /** Reads the sections of the {@linkplain #PAGE page}, whose introduction describes the format. */
    static List<ListedTest> parse(String page) {
        return Stream.of(page.split("(?m)^## ", -1))
                .skip(1)
                .flatMap(section -> inSection(section).stream())
                .toList();
    }

    String name() {
        return reason == Reason.NOT_RUN ? className : className + "#" + method;
    }

    boolean isAbout(TestResult result) {
        return result.name().equals(name());
    }

    boolean explains(TestResult result) {
        return isAbout(result) && result.failure().contains(words);
    }

    private static List<ListedTest> inSection(String section) {
        // An entry may go on in an indented line.
        List<String> lines = section.replaceAll("\\R +", " ").lines().toList();
        String heading = lines.get(0);
        Reason reason = Reason.of(heading);
        List<ListedTest> entries = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (String line : lines.subList(1, lines.size())) {
            if (line.startsWith("* ")) {
                entries.add(entry(reason, line));
            } else {
                text.append(line);
            }
        }
        if (entries.isEmpty() || text.isEmpty()) {
            throw new IllegalArgumentException("This section needs an explanation and a test: " + heading);
        }
        boolean needsLink = reason == Reason.WRONG_RESULT || reason == Reason.DELIBERATE_CHANGE;
        if (needsLink && !LINK.matcher(text).find()) {
            throw new IllegalArgumentException("This section needs a link to the changelog or a decision: " + heading);
        }
        return entries;
    }

    private static ListedTest entry(Reason reason, String line) {
        Matcher parts = (reason == Reason.NOT_RUN ? CLASS : FAILING).matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("This entry does not have the form that its section needs: " + line);
        }
        return reason == Reason.NOT_RUN
                ? new ListedTest(reason, parts.group(1), "", "")
                : new ListedTest(reason, parts.group(1), parts.group(2), parts.group(3));
    }
}
