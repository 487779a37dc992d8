package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A quick build leaves out steps and modules, and no other step may need their files. The POMs alone decide that, so
 * these tests build a copy of the checkout that has no sources.
 */
class QuickBuildIT {

    private static final Path CHECKOUT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final String ONLY_OUR_MODULES = "<includes><include>io.github.reactiveraft:*</include></includes>";

    @TempDir
    Path copy;

    @BeforeEach
    void copyTheBuild() throws IOException {
        Files.createDirectory(copy.resolve(".mvn"));
        copyPoms(Path.of(""));
    }

    @Test
    void buildsTheDemoWithoutAskingForOtherModules() throws IOException {
        List<String> output = Maven.current("quick").run(copy, List.of(), List.of("-Dquick=demo", "package"));

        assertThat(output).noneMatch(line -> line.contains("The POM for io.github.reactiveraft"));
        assertThat(copy.resolve("raft-examples/target/counter.jar")).exists();
    }

    @Test
    void installsTheLibrary() throws IOException {
        Maven maven = Maven.current("quick");

        maven.run(copy, List.of(), List.of("-Dquick", "-DskipTests", "install"));

        assertThat(maven.directoryOf("raft-test")).isDirectoryRecursivelyContaining("glob:**.jar");
    }

    /**
     * The copy gets a version of its own, so that no jar of another build can stand in for a missing one. Its programs
     * resolve all their libraries but pack only our modules, because packing RocksDB would take most of the time.
     */
    private void copyPoms(Path module) throws IOException {
        String pom = Files.readString(CHECKOUT.resolve(module).resolve("pom.xml"));
        Files.writeString(
                Files.createDirectories(copy.resolve(module)).resolve("pom.xml"),
                pom.replace("<version>" + System.getProperty("release.version") + "<", "<version>0-quick<")
                        .replace("<artifactSet>", "<artifactSet>" + ONLY_OUR_MODULES));
        Matcher children = MODULE.matcher(pom);
        while (children.find()) {
            copyPoms(module.resolve(children.group(1)));
        }
    }
}
