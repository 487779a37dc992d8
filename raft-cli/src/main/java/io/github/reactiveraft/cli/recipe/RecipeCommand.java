package io.github.reactiveraft.cli.recipe;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.LastCommand;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.Recipes;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Works with a running cluster that serves the recipes. */
public abstract class RecipeCommand extends ConnectedCommand {

    /** The number of the recipes' command that has no components, and only lets time pass. */
    private static final byte TICK = 4;

    /** Does the work, and returns the exit code. */
    abstract int run(Recipes recipes);

    /** For a command that opens a session. */
    Recipes.Builder configure(Recipes.Builder builder) {
        return builder;
    }

    @Override
    protected final int run() {
        int exitCode = runOnGroup();
        return isGroupGiven() || !isSurvey()
                ? exitCode
                : onHosts(
                                hosts -> unlessPartial(
                                        Optional.of(hosts).filter(RecipeCommand::hasSeveralRecipes),
                                        "name the group with --group",
                                        exitCode),
                                failure -> true)
                        .orElse(exitCode);
    }

    /** Whether it lists all that there is, instead of working with a name that the caller has given. */
    boolean isSurvey() {
        return false;
    }

    private static boolean hasSeveralRecipes(Hosts hosts) {
        return hosts.placement().groups().values().stream()
                        .filter(group -> group.spec().kind().equals("recipes"))
                        .count()
                > 1;
    }

    private int runOnGroup() {
        RecipeMachine codecs = new RecipeMachine();
        return connected(codecs, client -> {
            Recipes recipes = configure(Recipes.builder(client)).build();
            boolean servesRecipes = false;
            try {
                servesRecipes = isConfirmed(recipes);
                int exitCode = run(recipes);
                servesRecipes |= exitCode == ExitCodes.DONE;
                return exitCode;
            } finally {
                recipes.close().block();
                // Another state machine may have refused all else, and still take this one byte for a command.
                if (servesRecipes) {
                    RecipeMessage tick = codecs.commandCodec().decode(ByteBuffer.wrap(new byte[] {TICK}));
                    LastCommand.send(client, tick, SharedSchedulers.timers()).block();
                }
            }
        });
    }

    /** Sends a query first, so that no command goes to another state machine that would accept its bytes. */
    static Recipes checked(Recipes recipes) {
        isConfirmed(recipes);
        return recipes;
    }

    /** Whether the group answers a query of the recipes; false if it rejects that. Throws for a foreign answer. */
    private static boolean isConfirmed(Recipes recipes) {
        return recipes.admin()
                .usage()
                .onErrorMap(
                        failure -> failure instanceof RaftException.Rejected
                                && failure.getCause() instanceof IllegalArgumentException,
                        foreignAnswer -> new IllegalArgumentException(
                                "This cluster does not serve the recipes. Check --cluster and --seeds, and on hosts --group; for a service,"
                                        + " use 'raft call' and 'raft table ls'",
                                foreignAnswer))
                // A member that knows only command version 1 rejects the query.
                // Also, a client may be allowed only to write.
                .onErrorComplete(RaftException.Rejected.class)
                .blockOptional()
                .isPresent();
    }

    /** Tells why there is nothing to show or to do, and returns the exit code for that. */
    final int refuse(String message) {
        report(new RaftException.Rejected(message, null), message);
        return ExitCodes.REFUSED;
    }
}
