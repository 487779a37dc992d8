package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;

/** The reference pages promise to be complete, so a new setting, command or option must get its line there. */
class ReferencePagesTest {

    private static final Path REFERENCE = Path.of("..", "docs", "reference");

    @Test
    void settingsPageHasEveryJavaSetting() throws IOException {
        Stream<String> components = Stream.<Class<?>>of(
                        RaftTiming.class,
                        RaftLimits.class,
                        SnapshotPolicy.class,
                        SessionPolicy.class,
                        StorageSettings.class)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .map(RecordComponent::getName);
        Stream<String> builderMethods = Stream.<Class<?>>of(
                        RaftSettings.Spec.class,
                        RaftServer.class,
                        RSocketRaftTransport.class,
                        RSocketRaftClient.class,
                        Recipes.Builder.class)
                .flatMap(type -> Stream.of(type.getMethods())
                        .filter(method -> method.getReturnType().equals(type)))
                .map(Method::getName);
        String page = Files.readString(REFERENCE.resolve("settings.md"));

        assertThat(Stream.concat(components, builderMethods).toList())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(page).containsPattern("[`.]" + name + "[`(]"));
    }

    @Test
    void settingsPageHasEveryOptionOfANode() throws IOException {
        assertMentions("settings.md", options(new CommandLine(new NodeCommand())));
    }

    @Test
    void commandLinePageHasEveryCommandAndOption() throws IOException {
        for (Class<?> program : List.of(RaftApp.class, ServerApp.class)) {
            for (Class<?> command : program.getAnnotation(Command.class).subcommands()) {
                assertDescribed(new CommandLine(command));
            }
        }
    }

    private static void assertDescribed(CommandLine command) throws IOException {
        assertThat(Files.readString(REFERENCE.resolve("cli.md")))
                .containsPattern("raft(-server| log| hosts| groups| table)? " + command.getCommandName() + "\\b");
        assertMentions("cli.md", options(command));
        for (CommandLine subcommand : command.getSubcommands().values()) {
            assertDescribed(subcommand);
        }
    }

    private static List<String> options(CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                // The test of raft-config looks for these.
                .filter(name -> Stream.of(Setting.values()).noneMatch(setting -> name.equals("--" + setting.key())))
                .toList();
    }

    private static void assertMentions(String name, List<String> options) throws IOException {
        String page = Files.readString(REFERENCE.resolve(name));
        assertThat(options.stream()
                        .filter(option -> !page.contains("`" + option + "`") && !page.contains("`" + option + " "))
                        .toList())
                .as("options that " + name + " lacks")
                .isEmpty();
    }
}
