package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.github.reactiveraft.release.TestCompiler.Complaint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the compiler on small tests of a product that has changed. */
class QualificationTest {

    private static final String IMPORTS = """
            package io.github.reactiveraft.api;
            import io.github.reactiveraft.api.internal.Engine;
            """;

    @TempDir
    static Path products;

    @TempDir
    Path root;

    @BeforeAll
    static void compileTheProducts() throws IOException {
        product("past", """
                public void gone() {} void hidden() {} protected void hook() {} public void take(String s) {}
                public void risky() {} public interface Listener {} static class Secret { public Secret() {} }
                """, "public void gone() {} public interface Step { void run(int a); } public class Moved {}");
        product("present", """
                public void take(String s) {} public void take(Integer i) {} public void risky() throws Exception {}
                public interface Listener { void added(); }
                """, "public interface Step { void run(long a); }");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "void test(Node node) { node.gone(); }",
                "void test(Node node) { node.take(null); }",
                "void test(Node node) { node.risky(); }",
                "class Own implements Node.Listener {}",
                "class Own extends Node { @Override protected void hook() {} }",
                "void test(Node node, Engine engine) { engine.stay(); node.gone(); }",
                "void test(Node node, Engine engine) { engine.call(() -> { node.gone(); }); }",
                "void test(Node node, Engine engine) { engine.gone(); node.gone(); }"
            })
    void complaintAboutTheApiIsABreak(String members) throws IOException {
        Qualification qualification = qualify(Map.of("A", members));

        assertThat(qualification.breaks()).extracting(Complaint::file).containsExactly("A.java");
        assertThat(qualification.notCompiling()).containsOnlyKeys("A.java");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "void test(Engine engine) { engine.gone(); }",
                "void test(Node node) { node.hidden(); }",
                "Runnable test(Node node) { return node::hidden; }",
                "Object secret = new Node.Secret();",
                "void test(Engine.Moved moved) {}",
                "int size(Engine.Moved moved) { return 0; } java.util.List<Integer> test(Engine.Moved moved) {"
                        + " return java.util.stream.IntStream.of(1).mapToObj(i -> size(moved)).toList(); }",
                "class Own implements Engine.Step { @Override public void run(int a) {} }",
                "Object step = new Engine.Step() { @Override public void run(int a) {} };"
            })
    void complaintAboutInternalsOnlyLeavesTheFileOut(String members) throws IOException {
        Qualification qualification = qualify(Map.of("A", members));

        assertThat(qualification.breaks()).isEmpty();
        assertThat(qualification.notCompiling()).containsOnlyKeys("A.java");
    }

    @Test
    void fileThatDoesNotCompileTakesItsUsersWithIt() throws IOException {
        Qualification qualification = qualify(Map.of(
                "A", "static void test(Node node) { node.hidden(); }",
                "B", "static final int LIMIT = 1; void test() { A.test(null); }",
                "C", "int limit = B.LIMIT;",
                "D", "void test(Engine engine) { engine.stay(); }"));

        assertThat(qualification.notCompiling())
                .containsExactly(
                        entry("A.java", "line 3 uses api.Node#hidden"),
                        entry("B.java", "it needs A.java"),
                        entry("C.java", "it needs B.java"));
    }

    @Test
    void internalsCountAlsoThroughAFixture() throws IOException {
        Qualification qualification = qualify(Map.of(
                "A", "Engine engine;",
                "B", "A fixture;",
                "C", "Object test(Node[] nodes) { nodes[nodes.length - 1].take(\"\"); return Node.class; }"));

        assertThat(List.of("A.java", "B.java", "C.java"))
                .filteredOn(qualification::usesInternals)
                .containsExactly("A.java", "B.java");
    }

    @Test
    void nothingIsDecidedAboutTestsThatDoNotCompileWithTheirOwnRelease() {
        assertThatThrownBy(() -> qualify(Map.of("A", "Unknown field;"))).hasMessageContaining("A.java:3");
    }

    private Qualification qualify(Map<String, String> membersOfClasses) throws IOException {
        for (Map.Entry<String, String> type : membersOfClasses.entrySet()) {
            String head = type.getValue().contains("Engine") ? IMPORTS : IMPORTS.replaceFirst("import.*", "");
            Files.writeString(
                    root.resolve(type.getKey() + ".java"),
                    head + "class " + type.getKey() + " {" + type.getValue() + "}");
        }
        TestCompiler compiler = new TestCompiler(root, root, List.of());
        return new Qualification(
                compiler.sourcesWith(List.of(products.resolve("past"))),
                compiler.complaintsWith(List.of(products.resolve("present"))));
    }

    private static void product(String name, String ofNode, String ofEngine) throws IOException {
        Path node = Files.writeString(
                products.resolve("Node.java"),
                "package io.github.reactiveraft.api; public class Node {" + ofNode + "}");
        Path engine = Files.writeString(
                products.resolve("Engine.java"),
                "package io.github.reactiveraft.api.internal; public class Engine {"
                        + "public void stay() {} public void call(Runnable task) {}" + ofEngine + "}");
        Release.run("javac", "-proc:none", "-d", products.resolve(name).toString(), node.toString(), engine.toString());
    }
}
