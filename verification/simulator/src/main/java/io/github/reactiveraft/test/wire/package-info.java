/**
 * Inside the test kit: encodes messages as frames of the RSocket transport, so that the simulated network can damage
 * them. No other package here depends on a real transport. Only the project's own laboratory uses it.
 */
@NullMarked
package io.github.reactiveraft.test.wire;

import org.jspecify.annotations.NullMarked;
