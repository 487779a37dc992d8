package io.github.reactiveraft.release;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A class of the release that Surefire or Failsafe would run.
 *
 * @param module its directory, from the root of the project
 * @param name without the prefix that all our packages have, as in {@code core.storage.LockTest}
 * @param hasSweeps whether it, or one of its tests, has the tag {@code sweep}
 */
record TestClass(String module, String name, boolean hasSweeps) {

    static final String PREFIX = "io.github.reactiveraft.";

    private static final Pattern FILE =
            Pattern.compile("(.+)/src/test/java/io/github/reactiveraft/(.+(Test|IT))\\.java");

    /** Returns nothing for a fixture. */
    static Optional<TestClass> in(String file, String text) {
        Matcher parts = FILE.matcher(file);
        return parts.matches()
                ? Optional.of(new TestClass(
                        parts.group(1), parts.group(2).replace('/', '.'), text.contains("@Tag(\"sweep\")")))
                : Optional.empty();
    }

    /** Its path from the root of the project. */
    String file() {
        return module + "/src/test/java/" + pathInModule();
    }

    String pathInModule() {
        return (PREFIX + name).replace('.', '/') + ".java";
    }

    /** Whether the word is its module, or its name with or without the package. */
    boolean isSelectedBy(String word) {
        return module.equals(word) || (PREFIX + name).equals(word) || (PREFIX + name).endsWith("." + word);
    }
}
