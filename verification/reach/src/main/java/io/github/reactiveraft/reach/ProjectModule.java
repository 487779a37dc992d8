package io.github.reactiveraft.reach;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A compiled Maven module.
 *
 * @param directory where its POM is, and where its tests run
 * @param libraries the rest of the class path of its tests
 */
record ProjectModule(Path directory, List<Path> libraries) {

    private static final String BUILD = "target/no-lint";

    /** Reads the class path that {@code scripts/reach} has had Maven write. */
    static ProjectModule read(Path directory) throws IOException {
        String libraries = Files.readString(directory.resolve(BUILD).resolve("test-class-path"));
        return new ProjectModule(
                directory,
                Stream.of(libraries.strip().split(File.pathSeparator))
                        .map(Path::of)
                        .toList());
    }

    /** Names the classes below a directory, in alphabetical order. */
    static List<String> classNames(Path classes) throws IOException {
        try (Stream<Path> files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')).replace(File.separatorChar, '.'))
                    .sorted()
                    .toList();
        }
    }

    static Path classFile(Path classes, String className) {
        return classes.resolve(className.replace('.', '/') + ".class");
    }

    String name() {
        return directory.getFileName().toString();
    }

    Path sources() {
        return directory.resolve("src/main/java");
    }

    Path classes() {
        return directory.resolve(BUILD).resolve("classes");
    }

    Path testClasses() {
        return directory.resolve(BUILD).resolve("test-classes");
    }

    List<Path> classPath() {
        return Stream.concat(Stream.of(testClasses(), classes()), libraries.stream())
                .toList();
    }
}
