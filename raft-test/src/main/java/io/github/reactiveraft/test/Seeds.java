package io.github.reactiveraft.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test once for every seed from 1 to {@link #value}. Use it instead of {@code @Test}. The seeds are always the
 * same, so a test that passes keeps passing. To run a single seed, set the JUnit configuration parameter
 * {@code raft.seed}, in Maven {@code -Draft.seed=N}. To try other seeds, set {@code raft.seed-offset}, which is added
 * to each. This annotation also registers {@link RaftClusterExtension}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@TestTemplate
@ExtendWith(RaftClusterExtension.class)
public @interface Seeds {

    /** The number of seeds. */
    int value();
}
