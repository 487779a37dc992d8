package io.github.reactiveraft.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** The entry point of {@code scripts/reach} and {@code scripts/mutants}. */
public final class ReachApp {

    private static final int ERROR = 2;

    private ReachApp() {}

    /** Takes {@code reach} or {@code mutants}, the project's directory, and the arguments of the script. */
    public static void main(String[] arguments) {
        Runtime.getRuntime().addShutdownHook(new Thread(ReachApp::killChildren));
        PrintWriter out = new PrintWriter(System.out, true, UTF_8);
        PrintWriter errors = new PrintWriter(System.err, true, UTF_8);
        try {
            Project project = Project.read(Path.of(arguments[1]));
            Callable<Integer> command = arguments[0].equals("mutants")
                    ? new MutantsCommand(project, out, errors)
                    : new ReachCommand(project, out, errors);
            System.exit(execute(command, errors, Arrays.copyOfRange(arguments, 2, arguments.length)));
        } catch (IOException notBuilt) {
            errors.println("The project is not built, so leave out --no-build: " + notBuilt);
            System.exit(ERROR);
        }
    }

    static int execute(Callable<Integer> command, PrintWriter errors, String... arguments) {
        return new CommandLine(command)
                .setErr(errors)
                .setExecutionExceptionHandler((failure, commandLine, parsed) -> {
                    if (failure instanceof IllegalArgumentException) {
                        errors.println(failure.getMessage());
                    } else {
                        failure.printStackTrace(errors);
                    }
                    return ERROR;
                })
                .execute(arguments);
    }

    private static void killChildren() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
}
