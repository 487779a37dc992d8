package io.github.reactiveraft.reach;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A project of one module with an account, its test and a simulator, which is compiled in a temporary directory. */
final class SampleProject {

    static final String ACCOUNT = """
            package sample.bank;

            public final class Account {
                private int balance = 10;

                public boolean withdraw(int amount) {
                    if (amount > balance) {
                        return false;
                    }
                    balance = balance - amount;
                    Invariants.check(
                            balance >= 0, "The account is overdrawn");
                    return true;
                }

                public int fee(boolean isForeign) {
                    return isForeign ? 3 : 1;
                }

                public int drain() {
                    int count = 0;
                    while (withdraw(1) || balance < 0) {
                        count++;
                    }
                    return count;
                }

                @Override
                public String toString() {
                    return balance == 0 ? "empty" : "full";
                }
            }

            final class Invariants {
                static void check(boolean holds, String message) {
                    assert holds : message;
                }
            }
            """;

    private static final String SIMULATOR = """
            package sample;

            public final class Simulator {
                public static void main(String[] arguments) {
                    System.exit(new sample.bank.Account().fee(false) == 1 ? 0 : 1);
                }
            }
            """;

    private final Project project;
    private final ProjectModule module;
    private String output = "";
    private String progress = "";

    SampleProject(Path root) throws IOException {
        List<Path> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.matches(".*(junit-|opentest4j|apiguardian).*\\.jar"))
                .map(Path::of)
                .toList();
        module = new ProjectModule(root.resolve("bank"), libraries);
        Scope scope = new Scope("sample.", List.of(Scope.Area.of("accounts", "bank.Account")));
        project = new Project(root, scope, List.of(module), module, "sample.Simulator");
        Files.createDirectories(project.untakenBranches().getParent());
        Files.createFile(project.untakenBranches());
        Files.createFile(project.harmlessMutants());
        compileAccount(ACCOUNT);
        compile(module.sources().resolve("sample/Simulator.java"), SIMULATOR, module.classes());
        Files.createDirectories(module.testClasses());
    }

    /** The option that chooses the mutants of the account's line with this text. */
    static String onlyLine(String text) {
        return "--only=:"
                + ACCOUNT.substring(0, ACCOUNT.indexOf(text) + 1).lines().count() + "$";
    }

    Project project() {
        return project;
    }

    List<Mutant> mutants() throws IOException {
        return MutantGenerator.allOf(new MeasuredCode(project));
    }

    void compileAccount(String source) throws IOException {
        compile(module.sources().resolve("sample/bank/Account.java"), source, module.classes());
    }

    /** Adds a test class with a method for each condition, which may use a new {@code account}. */
    void addTest(String name, String... conditions) throws IOException {
        StringBuilder source = new StringBuilder("package sample.bank; class " + name + " {");
        source.append("Account account = new Account();");
        for (int number = 0; number < conditions.length; number++) {
            source.append("@org.junit.jupiter.api.Test void check" + number + "() {")
                    .append("org.junit.jupiter.api.Assertions.assertTrue(" + conditions[number] + "); }");
        }
        compile(module.directory().resolve(name + ".java"), source + "}", module.testClasses());
    }

    int reach(String... arguments) {
        return execute((out, errors) -> new ReachCommand(project, out, errors), arguments);
    }

    int tryMutants(String... arguments) {
        return execute((out, errors) -> new MutantsCommand(project, out, errors), arguments);
    }

    /** What the last command has reported. */
    String output() {
        return output;
    }

    /** The progress and the errors of the last command. */
    String progress() {
        return progress;
    }

    private int execute(BiFunction<PrintWriter, PrintWriter, Callable<Integer>> command, String[] arguments) {
        StringWriter out = new StringWriter();
        StringWriter errors = new StringWriter();
        int exitCode = ReachApp.execute(
                command.apply(new PrintWriter(out), new PrintWriter(errors)),
                new PrintWriter(errors),
                Stream.concat(Stream.of("--jobs=1"), Stream.of(arguments)).toArray(String[]::new));
        output = out.toString();
        progress = errors.toString();
        return exitCode;
    }

    private void compile(Path file, String source, Path classes) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, source);
        String classPath =
                module.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "--release",
                        "17",
                        "-proc:none",
                        "-cp",
                        classPath,
                        "-d",
                        classes.toString(),
                        file.toString());
        assertThat(exitCode).as("the compiler's exit code").isZero();
    }
}
