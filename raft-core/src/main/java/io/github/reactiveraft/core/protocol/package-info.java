/**
 * The pure protocol: every decision that could lose or fork committed data if it were wrong. It takes events and
 * returns effects, without threads, clocks, I/O or randomness. {@link io.github.reactiveraft.core.protocol.RaftCore} is
 * the entry point. Public for this module and the test kit; not an API.
 */
@NullMarked
package io.github.reactiveraft.core.protocol;

import org.jspecify.annotations.NullMarked;
