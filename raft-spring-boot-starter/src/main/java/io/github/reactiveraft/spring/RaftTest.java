package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.Seeds;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.ContextCustomizerFactories;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * A test slice that runs the application's service or state machine on a simulated cluster: no ports, no files, virtual
 * time. It needs raft-test and spring-boot-starter-test.
 *
 * <p>Each test gets a new context, with a {@link RaftCluster} that has a leader, a {@link RaftClient} and, as in
 * production, a {@code ServiceClient} or {@link Recipes}. An injected {@link RaftNode} is the node n1, and is valid
 * until that node crashes. Virtual time advances while the test's thread waits in a StepVerifier, in {@code block()} or
 * in an adapter of the recipes. {@link Seeds} repeats a test with several seeds.
 *
 * <p>With {@code raft.hosting.enabled}, the context has a {@code HostCluster} with all groups instead.
 *
 * <p>Of the application's components, only the state machine, {@link RaftCustomizer}s and those in {@link #value} are
 * loaded.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@BootstrapWith(SliceExtension.Bootstrapper.class)
@ExtendWith({SliceExtension.class, SpringExtension.class, RaftClusterExtension.class})
@OverrideAutoConfiguration(enabled = false)
@ContextCustomizerFactories(SliceExtension.Components.class)
@ImportAutoConfiguration(SliceConfiguration.class)
// Concurrent tests would share a cached context, but a cluster belongs to one thread.
@ResourceLock("io.github.reactiveraft.spring.RaftTest")
public @interface RaftTest {

    /** The components under test, and the configuration classes that they need. */
    Class<?>[] value() default {};

    /** The number of nodes, 1 to 31. */
    int nodes() default 3;

    /** Properties for the test, as {@code key=value}. */
    String[] properties() default {};
}
