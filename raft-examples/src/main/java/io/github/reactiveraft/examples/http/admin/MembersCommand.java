package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.cli.node.NodeOptions.AddressConverter;
import io.github.reactiveraft.examples.members.Address;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "members",
        sortOptions = false,
        description = "Shows the members of a running cluster; with --set, changes them and tells each step.")
public final class MembersCommand implements Callable<Integer> {

    /** Nothing was changed. */
    public static final int REFUSED = 1;

    /** Nobody answers, or the end of a change was not seen. */
    public static final int NO_ANSWER = 2;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--http",
            required = true,
            paramLabel = "HOST:PORT",
            converter = AddressConverter.class,
            description = "Where any node of the cluster listens for HTTP.")
    private @Nullable Address http;

    @Option(
            names = "--set",
            paramLabel = "ID[=HOST:PORT],...",
            description =
                    "All members that are to vote from now on. One that is new or has moved needs its address, the"
                            + " --listen of that node. Members that are not named leave.")
    private @Nullable String voters;

    @Option(
            names = "--learners",
            paramLabel = "ID[=HOST:PORT],...",
            description = "With --set: all members that are to get everything, but not to vote.")
    private @Nullable String learners;

    @Option(names = "--plan", description = "With --set: only print the steps, and change nothing.")
    private boolean isPlan;

    @Override
    public Integer call() {
        if (voters == null && (learners != null || isPlan)) {
            throw new ParameterException(spec.commandLine(), (isPlan ? "--plan" : "--learners") + " needs --set");
        }
        PrintWriter out = spec.commandLine().getOut();
        MembersClient client = new MembersClient(Objects.requireNonNull(http));
        try {
            if (voters == null) {
                client.show().forEach(out::println);
            } else if (isPlan) {
                client.plan(voters, learners).forEach(out::println);
            } else {
                client.change(voters, learners, step -> {
                    out.println(step);
                    out.flush();
                });
            }
            return 0;
        } catch (MembersClient.Failure failure) {
            spec.commandLine().getErr().println(failure.getMessage());
            return failure.isRefused() ? REFUSED : NO_ANSWER;
        }
    }
}
