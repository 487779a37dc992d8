package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;
import reactor.core.publisher.Flux;

/** A PostgreSQL server of a test's own. It listens only on a socket in its temporary directory. */
final class Postgres implements AutoCloseable {

    /** Where Debian's packages put the programs of each version. */
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path programs;
    private final Path directory;

    /** The server refuses to run as root. */
    private final List<String> asOwner;

    private final ChildProcess server;

    /** The path of a socket must be short, and the server's user must be able to enter all of it. */
    static final class InTmp implements TempDirFactory {

        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.isDirectory(VERSIONS)
                    ? Files.createTempDirectory(Path.of("/tmp"), "postgres")
                    : Files.createTempDirectory("postgres");
        }
    }

    /** @param directory from {@link InTmp} */
    Postgres(Path directory) throws IOException {
        this.programs = programs();
        this.directory = directory;
        boolean isRoot = Files.getOwner(directory).getName().equals("root");
        this.asOwner = isRoot
                ? List.of(
                        "setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "env", "--chdir=" + directory)
                : List.of();
        if (isRoot) {
            Files.setOwner(
                    directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        String data = directory.resolve("data").toString();
        finish(start("initdb", "-D", data, "-U", "test", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"));
        this.server = start("postgres", "-D", data, "-k", directory.toString(), "-h", "", "-p", "5432", "-F");
        Flux.interval(Duration.ofMillis(50))
                .onBackpressureDrop()
                .takeUntil(tick -> !server.isAlive() || isReady(Path.of(data, "postmaster.pid")))
                .blockLast(LIMIT);
        assertThat(server.isAlive()).as("%s", server.errLines()).isTrue();
    }

    private static Path programs() throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(VERSIONS)) {
            try (Stream<Path> each = Files.list(VERSIONS)) {
                each.map(version -> version.resolve("bin"))
                        .filter(bin ->
                                Files.isExecutable(bin.resolve("postgres")) && Files.isExecutable(bin.resolve("psql")))
                        .sorted()
                        .forEach(found::add);
            }
        }
        String missing = "PostgreSQL is missing: scripts/ci-machine installs it";
        assumeTrue(!found.isEmpty() || "true".equals(System.getenv("CI")), missing);
        assertThat(found).as(missing).isNotEmpty();
        return found.get(0);
    }

    private static boolean isReady(Path status) {
        try {
            return Files.readString(status).contains("\nready");
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Runs statements and commands of psql, and returns the lines that they print. */
    List<String> run(String script) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "script", ".sql"), script);
        List<String> command = List.of(
                programs.resolve("psql").toString(),
                "--no-psqlrc",
                "-qAt",
                "--set=ON_ERROR_STOP=1",
                "--file=" + file,
                "host=" + directory + " port=5432 user=test dbname=postgres client_encoding=UTF8");
        return finish(ChildProcess.start(Files.createTempDirectory(directory, "psql"), command));
    }

    private ChildProcess start(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(asOwner);
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        Path output = Files.createDirectory(directory.resolve(program));
        return ChildProcess.start(output, command);
    }

    private static List<String> finish(ChildProcess program) {
        try (program) {
            assertThat(program.exitCode(LIMIT)).as("%s", program.errLines()).isZero();
            return program.outLines();
        }
    }

    /** A server that is killed would leave its shared memory behind. */
    @Override
    public void close() {
        try (server) {
            server.terminate();
            server.exitCode(LIMIT);
        }
    }
}
