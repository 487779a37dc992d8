package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/release} in a clone of the last commit, with a key that is thrown away afterwards. */
@Tag("sweep")
class ReleaseScriptIT {

    private static final String VERSION = System.getProperty("release.version").replace("-SNAPSHOT", "-RC99");
    private static final String BUNDLE = "reactive-raft-" + VERSION + "-bundle.zip";

    @TempDir
    Path root = Path.of("given by JUnit");

    private int runCount;

    @BeforeEach
    void cloneAndMakeAKey() {
        succeeds("git clone -q '" + Path.of("../..").toAbsolutePath() + "' clone && mkdir -m 700 keys");
        succeeds("gpg --batch --pinentry-mode loopback --passphrase secret --quick-generate-key Throwaway ed25519");
    }

    @AfterEach
    void stopTheAgent() {
        succeeds("gpgconf --kill gpg-agent");
    }

    private String ends(int exitCode, String script) {
        String prepared = "cd \"$0\" && export GNUPGHOME=\"$0/keys\" GPG_PASSPHRASE=secret && " + script;
        try (ChildProcess shell = ChildProcess.start(
                root.resolve("run-" + ++runCount), List.of("sh", "-ec", prepared, root.toString()))) {
            int actual = shell.exitCode(Duration.ofMinutes(20));
            String output = String.join("\n", shell.outLines()) + String.join("\n", shell.errLines());
            assertThat(actual).as(output).isEqualTo(exitCode);
            return output;
        }
    }

    private String succeeds(String script) {
        return ends(0, script);
    }

    @Test
    void mistakesAreRefusedBeforeTheBuild() {
        assertThat(ends(2, "clone/scripts/release " + VERSION + "-SNAPSHOT")).contains("Usage");
        assertThat(ends(2, "clone/scripts/release 0.6.00")).contains("Usage");
        assertThat(ends(2, "clone/scripts/release 99.0.0")).contains("Check out the commit");
        assertThat(ends(2, "GPG_PASSPHRASE=wrong clone/scripts/release " + VERSION))
                .contains("cannot sign");
        assertThat(ends(2, "touch clone/stray && clone/scripts/release " + VERSION))
                .contains("stray");
    }

    @Test
    void twoBuildsGiveTheSameSignedFilesAndTheManualsProjectWorksWithThem() throws IOException {
        for (String name : List.of("first", "second")) {
            String machine = name.equals("first") ? "" : "umask 077 && TZ=Asia/Tokyo ";
            assertThat(succeeds(machine + "clone/scripts/release " + VERSION)).doesNotContain("don't publish");
            succeeds("mv clone/target/release-" + VERSION + " " + name + " && cd " + name + " && jar xf " + BUNDLE);
        }
        succeeds("cd first && sha256sum -c SHA256SUMS && find . -name '*.asc' | xargs -n 1 gpg --verify");
        assertThat(succeeds("java -jar first/raft.jar --version")).contains(VERSION);
        succeeds("diff -r -x '*.asc' -x '*.zip' first second");
        hasWhatMavenCentralAsksFor(root.resolve("first/io/github/reactiveraft"));

        Path project = Files.createDirectory(root.resolve("project"));
        ConsumerIT.writeProjectOfTheManual(project, VERSION);
        new ConsumerProject(project, Maven.oldest("plain", root.resolve("first"))).build(20);
    }

    private static void hasWhatMavenCentralAsksFor(Path group) throws IOException {
        List<String> libraries = Pattern.compile("<artifactId>(raft-.*)</artifactId>")
                .matcher(Files.readString(group.resolve("raft-bom/" + VERSION + "/raft-bom-" + VERSION + ".pom")))
                .results()
                .map(found -> found.group(1))
                .filter(name -> !name.equals("raft-bom"))
                .toList();
        assertThat(libraries).contains("raft-api", "raft-rocksdb", "raft-spring-boot-starter");
        for (String library : libraries) {
            for (String ending : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")) {
                String file = library + "/" + VERSION + "/" + library + "-" + VERSION + ending;
                Stream.of("", ".asc", ".md5", ".sha1")
                        .forEach(
                                extra -> assertThat(group.resolve(file + extra)).isNotEmptyFile());
            }
        }
        for (String module : List.of("raft-parent", "raft-bom")) {
            assertThat(Files.readString(group.resolve(module + "/" + VERSION + "/" + module + "-" + VERSION + ".pom")))
                    .contains("<name>", "<description>", "<url>", "<license>", "<developer>", "<scm")
                    .doesNotContain("SNAPSHOT");
        }
    }
}
