/** Measures Aeron Cluster over UDP, with a media driver inside each process. */
@NullMarked
package io.github.reactiveraft.benchmarks.aeron;

import org.jspecify.annotations.NullMarked;
