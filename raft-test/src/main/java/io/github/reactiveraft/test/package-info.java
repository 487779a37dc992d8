/**
 * The test kit: runs your state machine on a simulated cluster, in a plain JUnit test. Start with
 * {@link io.github.reactiveraft.test.RaftCluster}, and use {@link io.github.reactiveraft.test.Seeds} to run a test with
 * many seeds. The packages {@code contract} and {@code history} also belong to the kit.
 */
@NullMarked
package io.github.reactiveraft.test;

import org.jspecify.annotations.NullMarked;
