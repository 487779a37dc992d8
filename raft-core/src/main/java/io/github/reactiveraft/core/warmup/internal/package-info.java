/** Runs the code of a fail-over before a real one needs it. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.core.warmup.internal;

import org.jspecify.annotations.NullMarked;
