package io.github.reactiveraft.release;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** The files of a release, from which the compiler learns what its tests use. */
record ReleasedCheckout(Path root) {

    /** The other modules in {@code verification} test that directory's own classes, or the build. */
    private static final Pattern TESTS_OF_THE_PRODUCT =
            Pattern.compile("((?!verification/)[^/]+|verification/system-tests)/src/test/java/.*");

    static ReleasedCheckout of(Release release, Path root) {
        release.extract(List.of("."), root);
        return new ReleasedCheckout(root);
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

    /** Compiles the main code of some modules, as far as the release has them, and returns the classes' directory. */
    Path compile(Collection<String> modules, Collection<Path> libraries) throws IOException {
        Path classes = root.resolve("classes");
        String path = libraries.stream().map(Path::toString).collect(joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "--release", "17", "-encoding", "UTF-8", "-cp", path, "-d", classes.toString()));
        for (String module : modules) {
            Path sources = root.resolve(module).resolve("src/main/java");
            if (Files.isDirectory(sources)) {
                TestCompiler.javaFilesIn(sources).forEach(file -> arguments.add(file.toString()));
            }
        }
        Release.run("javac", arguments.toArray(String[]::new));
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
