package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Works with a running cluster that serves the recipes. */
abstract class RecipeCommand extends ConnectedCommand {

    /** Does the work, and returns the exit code. */
    abstract int run(Recipes recipes);

    /** For a command that opens a session. */
    Recipes.Builder configure(Recipes.Builder builder) {
        return builder;
    }

    @Override
    protected final int run() {
        return connected(new RecipeMachine(), client -> {
            Recipes recipes = configure(Recipes.builder(client)).build();
            try {
                return run(recipes);
            } finally {
                recipes.close().block();
            }
        });
    }

    /** Tells why there is nothing to show or to do, and returns the exit code for that. */
    final int refuse(String message) {
        report(new RaftException.Rejected(message, null), message);
        return ExitCodes.REFUSED;
    }

    /**
     * Names, keys and values in arguments. The JVM replaces what its locale cannot decode, which would be another key.
     */
    static final class Exact implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (text.indexOf('\uFFFD') >= 0) {
                throw new TypeConversionException(
                        "It has characters that this locale cannot read: set LC_ALL=C.UTF-8, and write it in UTF-8");
            }
            return text;
        }
    }
}
