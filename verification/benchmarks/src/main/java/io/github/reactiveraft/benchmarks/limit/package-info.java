/**
 * Measures what the network and the disk allow: one leader, two followers, and a log that is written, forced and sent.
 * There are no elections, terms, recovery, sessions or checksums, so the difference from a real system shows their
 * cost.
 */
@NullMarked
package io.github.reactiveraft.benchmarks.limit;

import org.jspecify.annotations.NullMarked;
