package io.github.reactiveraft.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Asks the compiler about the tests of one module. It writes no classes.
 *
 * @param root of the project
 * @param directory with the sources of the tests
 * @param sourcePath the sources of other modules' tests that these may use
 */
record TestCompiler(Path root, Path directory, List<Path> sourcePath) {

    /** Without the last options, the first errors would hide the others. */
    private static final List<String> OPTIONS =
            List.of("-proc:none", "--release", "17", "-Xmaxerrs", "1000000", "--should-stop=ifError=FLOW");

    /** An error of the compiler; the file is a path from the root of the project. */
    record Complaint(String file, long position, long line, String message) {

        @Override
        public String toString() {
            return file + ":" + line + ": " + message;
        }
    }

    /** What each file uses of the release, with which all must compile. */
    List<TestSource> sourcesWith(List<Path> classPath) throws IOException {
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = fileManager(classPath)) {
            JavacTask task = task(files, diagnostics);
            Iterable<? extends CompilationUnitTree> units = task.parse();
            task.analyze();
            assertThat(errorsIn(diagnostics))
                    .as("The tests of a release compile with that release")
                    .isEmpty();
            List<TestSource> sources = new ArrayList<>();
            units.forEach(unit -> sources.add(SourceScanner.read(Trees.instance(task), unit, this::nameOf)));
            return sources;
        }
    }

    /** What no longer compiles with other classes of the product, in the files of the source path too. */
    List<Complaint> complaintsWith(List<Path> classPath) throws IOException {
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = fileManager(classPath)) {
            task(files, diagnostics).analyze();
            return errorsIn(diagnostics);
        }
    }

    static List<Path> javaFilesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("module-info.java"))
                    .sorted()
                    .toList();
        }
    }

    private StandardJavaFileManager fileManager(List<Path> classPath) throws IOException {
        StandardJavaFileManager files =
                ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, Locale.ROOT, UTF_8);
        files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        files.setLocationFromPaths(StandardLocation.SOURCE_PATH, sourcePath);
        return files;
    }

    private JavacTask task(StandardJavaFileManager files, DiagnosticCollector<JavaFileObject> diagnostics)
            throws IOException {
        Iterable<? extends JavaFileObject> sources = files.getJavaFileObjectsFromPaths(javaFilesIn(directory));
        return (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, files, diagnostics, OPTIONS, null, sources);
    }

    private List<Complaint> errorsIn(DiagnosticCollector<JavaFileObject> diagnostics) {
        return diagnostics.getDiagnostics().stream()
                .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
                .map(this::complaintOf)
                .toList();
    }

    private Complaint complaintOf(Diagnostic<? extends JavaFileObject> error) {
        String message = error.getMessage(Locale.ROOT).replaceAll("\\s+", " ");
        assertThat(error.getSource()).as("The file of: %s", message).isNotNull();
        return new Complaint(nameOf(error.getSource()), error.getPosition(), error.getLineNumber(), message);
    }

    private String nameOf(JavaFileObject file) {
        return root.relativize(Path.of(file.toUri())).toString().replace('\\', '/');
    }
}
