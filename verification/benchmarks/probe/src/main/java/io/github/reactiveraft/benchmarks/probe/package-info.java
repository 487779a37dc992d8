/** The programs in measured processes: members, and a client that puts load on them and measures latencies. */
@NullMarked
package io.github.reactiveraft.benchmarks.probe;

import org.jspecify.annotations.NullMarked;
