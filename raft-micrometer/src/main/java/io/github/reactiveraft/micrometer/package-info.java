/** Micrometer meters and observations. Start with {@link io.github.reactiveraft.micrometer.RaftMetrics}. */
@NullMarked
package io.github.reactiveraft.micrometer;

import org.jspecify.annotations.NullMarked;
