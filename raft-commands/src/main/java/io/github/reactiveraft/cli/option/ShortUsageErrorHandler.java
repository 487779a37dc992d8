package io.github.reactiveraft.cli.option;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Answers a wrong command line with the cause and one line of usage. The whole help would push the cause off the
 * screen.
 */
public final class ShortUsageErrorHandler implements IParameterExceptionHandler {

    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(wrong.getMessage());
        Stream.of(arguments)
                .filter(ShortUsageErrorHandler::namesMisreadFile)
                .forEach(argument -> err.println(argument
                        + " has a byte order mark, pasted spaces or another encoding: save it as plain UTF-8"));
        UnmatchedArgumentException.printSuggestions(wrong, err);
        err.print(command.getHelp().fullSynopsis());
        err.println("See '" + command.getCommandSpec().qualifiedName() + " --help'.");
        err.flush();
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    /** picocli reads files of arguments by itself. */
    private static boolean namesMisreadFile(String argument) {
        try {
            byte[] content = argument.startsWith("@") ? TextFiles.read(Path.of(argument.substring(1))) : new byte[0];
            return !TextFiles.decode(content)
                    .equals(new String(content, StandardCharsets.UTF_8).replaceAll("\\R", "\n"));
        } catch (IOException | InvalidPathException noFile) {
            return false;
        }
    }
}
