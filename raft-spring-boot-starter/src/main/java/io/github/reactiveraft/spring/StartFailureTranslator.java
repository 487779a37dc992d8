package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.RaftException;
import java.util.function.Supplier;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.core.convert.ConversionException;
import reactor.core.publisher.Mono;

/** Turns what can go wrong at the start into a {@link RaftStartException}. */
final class StartFailureTranslator {

    private StartFailureTranslator() {}

    static void require(boolean holds, String problem, String action) {
        if (!holds) {
            throw new RaftStartException(problem, action, null);
        }
    }

    /** Adds the name of a property to what the library says about its value. */
    static <T> T checked(String property, Supplier<T> use) {
        try {
            return use.get();
        } catch (IllegalArgumentException | ConversionException | NoSuchSslBundleException wrong) {
            throw new RaftStartException(
                    property + " is not valid: " + wrong.getMessage(), "Correct " + property, wrong);
        }
    }

    /** For the settings of a node, whose errors name their properties. */
    static <T> T configured(Supplier<T> use) {
        try {
            return use.get();
        } catch (IllegalArgumentException wrong) {
            throw new RaftStartException(
                    String.valueOf(wrong.getMessage()).replaceFirst("\\.$", ""),
                    "Correct the properties raft.*",
                    wrong);
        }
    }

    /** Blocks until a node or a client has started. */
    static <T> T started(Supplier<? extends Mono<? extends T>> start, String action) {
        try {
            return requireNonNull(start.get().block());
        } catch (RaftException failure) {
            throw new RaftStartException(String.valueOf(failure.getMessage()), action, failure);
        } catch (LinkageError failure) {
            throw new RaftStartException(
                    "A library is missing or does not fit Spring Boot " + SpringBootVersion.getVersion() + ": "
                            + failure,
                    "Use Spring Boot 3.5 or 4, and let its BOM choose the versions of Netty and Reactor",
                    failure);
        }
    }
}
