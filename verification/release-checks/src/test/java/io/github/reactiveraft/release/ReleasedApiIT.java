package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.config.internal.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were written against a release compile and run with this one. */
class ReleasedApiIT {

    private static final Path KNOWN = Path.of("../..", "config", "api-changes.txt");

    /** The packages that release 0.2 calls internal, or its own laboratory. */
    private static final Pattern EXEMPT_IN_0_2 = Pattern.compile(
            "(core\\.(protocol|replicated|rehearsal)|core\\.(runtime|storage|backup)\\.[a-z]+|recipes\\.internal|test\\.(chaos|lab|cli|wire))\\..*");

    /** The packages that are API, and the enum whose constants are the names of the settings. */
    private static final Pattern API = Pattern.compile(
            Release.API_PACKAGES + "\\.[A-Z].*|config\\.internal\\.Setting(#[A-Z_]+ FIELD| CLASS)_REMOVED");

    @TempDir
    Path directory;

    @Test
    void apiOfTheLastReleaseHasNoChanges() throws IOException, NotFoundException {
        assertNoChangesSince(Release.LAST);
    }

    @Test
    @Tag("sweep")
    void apiOfRelease05HasNoChanges() throws IOException, NotFoundException {
        assertNoChangesSince(Release.V0_5);
    }

    @Test
    @Tag("sweep")
    void apiOfRelease04HasNoChanges() throws IOException, NotFoundException {
        assertNoChangesSince(Release.V0_4);
    }

    @Test
    @Tag("sweep")
    void apiOfRelease03HasNoChanges() throws IOException, NotFoundException {
        assertNoChangesSince(Release.V0_3);
    }

    private void assertNoChangesSince(Release release) throws IOException, NotFoundException {
        List<Path> released = List.of(release.build(directory));

        assertThat(propertiesIn(Release.presentJars())).containsAll(propertiesIn(released));
        assertThat(ApiChanges.between(released, Release.presentJars()))
                .as("Add, never remove or change")
                .filteredOn(API.asMatchPredicate())
                .isEmpty();
    }

    /** It has some packages that release 0.3 calls internal. */
    @Test
    @Tag("sweep")
    void apiOfRelease02HasNoChanges() throws IOException, NotFoundException {
        List<Path> released = List.of(Release.V0_2.build(directory));

        assertThat(Stream.concat(propertiesIn(Release.presentJars()).stream(), settingsOfANode())
                        .toList())
                .containsAll(propertiesIn(released));
        assertThat(ApiChanges.between(released, Release.presentJars()))
                .as("Add, never remove or change")
                .filteredOn(change -> !EXEMPT_IN_0_2.matcher(change).matches())
                .isEmpty();
    }

    @Test
    @Tag("sweep")
    void apiOfRelease01HasNoChangesButTheKnownOnes() throws IOException {

        assertThat(ApiChanges.between(List.of(Release.V0_1.build(directory)), Release.presentJars()))
                .as("Add, never remove or change; see " + KNOWN)
                // Released as "not an API".
                .filteredOn(change -> !change.startsWith("core.protocol."))
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(KNOWN).stream()
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .toList());
    }

    @Test
    void eachKindOfBreakIsFound() throws IOException {
        Path before = sample("before", """
                void gone(); enum E {X} record R(int x) implements S {} sealed interface S {}
                final class Open { public Open(int x) {} } final class Shut { Shut(int x) {} }
                """);
        Path after = sample("after", """
                void added(); default void harmless() {} enum E {X, Y} sealed interface S {} record T() implements S {}
                record R(int x, int y) implements S { public R(int x) { this(x, 0); } }
                final class Open { public Open(long x) {} } final class Shut { Shut(long x) {} }
                """);

        assertThat(ApiChanges.between(List.of(before), List.of(after)))
                .containsExactly(
                        "A#added METHOD_ADDED_TO_INTERFACE",
                        "A#gone METHOD_REMOVED",
                        "A$E has the new constant Y",
                        "A$Open CONSTRUCTOR_REMOVED",
                        "A$R has the new component y",
                        "A$S has the new subtype T");
    }

    /** The starter's properties {@code raft.*} are the components of records that are not public. */
    private static List<String> propertiesIn(List<Path> jars) throws NotFoundException {
        ClassPool classes = new ClassPool();
        for (Path jar : jars) {
            classes.appendClassPath(jar.toString());
        }
        CtClass root = classes.get("io.github.reactiveraft.spring.RaftProperties");
        return Stream.concat(Stream.of(root), Stream.of(root.getNestedClasses()))
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(field -> field.getDeclaringClass().getSimpleName() + "." + field.getName())
                .toList();
    }

    /** The starter reads these beside its own records. */
    private static Stream<String> settingsOfANode() {
        return Stream.of(Setting.values())
                .map(setting -> "RaftProperties."
                        + Pattern.compile("-(.)")
                                .matcher(setting.key())
                                .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT)));
    }

    private Path sample(String name, String members) throws IOException {
        Path sources = Files.createDirectory(directory.resolve(name));
        Files.writeString(sources.resolve("A.java"), "public interface A {" + members + "}");
        return Release.compile(sources);
    }
}
