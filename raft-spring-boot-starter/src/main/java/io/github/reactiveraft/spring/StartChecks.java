package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.RaftException;
import java.util.function.Supplier;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import reactor.core.publisher.Mono;

/** Turns what can go wrong at the start into a {@link RaftStartException}. */
final class StartChecks {

    private StartChecks() {}

    static void require(boolean holds, String problem, String action) {
        if (!holds) {
            throw new RaftStartException(problem, action, null);
        }
    }

    /** Adds the name of a property to what the library says about its value. */
    static <T> T checked(String property, Supplier<T> use) {
        try {
            return use.get();
        } catch (IllegalArgumentException | NoSuchSslBundleException wrong) {
            throw new RaftStartException(
                    property + " is not valid: " + wrong.getMessage(), "Correct " + property, wrong);
        }
    }

    /** Blocks until a node or a client has started. */
    static <T> T started(Mono<T> start, String action) {
        try {
            return requireNonNull(start.block());
        } catch (RaftException failure) {
            throw new RaftStartException(String.valueOf(failure.getMessage()), action, failure);
        }
    }
}
