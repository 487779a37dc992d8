package io.github.reactiveraft.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The sources of the tests of a release. */
record ReleasedSources(Path root) {

    /** The other modules in {@code verification} test that directory's own classes, or the build. */
    private static final Pattern TESTS_OF_THE_PRODUCT =
            Pattern.compile("((?!verification/)[^/]+|verification/system-tests)/src/test/java/.*");

    static ReleasedSources of(Release release, Path root) {
        release.extract(List.of("*/src/test/java/*"), root);
        return new ReleasedSources(root);
    }

    List<TestClass> testClasses() throws IOException {
        List<TestClass> classes = new ArrayList<>();
        for (Path file : TestCompiler.javaFilesIn(root)) {
            String name = root.relativize(file).toString().replace('\\', '/');
            if (TESTS_OF_THE_PRODUCT.matcher(name).matches()) {
                TestClass.in(name, Files.readString(file)).ifPresent(classes::add);
            }
        }
        return classes;
    }

    /** For the tests of a module, which may use those of some others. */
    TestCompiler compilerFor(String module, List<String> others) {
        return new TestCompiler(
                root, testsOf(module), others.stream().map(this::testsOf).toList());
    }

    private Path testsOf(String module) {
        return root.resolve(module).resolve("src/test/java");
    }
}
