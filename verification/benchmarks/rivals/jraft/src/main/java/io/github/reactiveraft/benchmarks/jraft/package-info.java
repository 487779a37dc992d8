/** Measures SOFAJRaft, with its own RPC and its own search for the leader. */
@NullMarked
package io.github.reactiveraft.benchmarks.jraft;

import org.jspecify.annotations.NullMarked;
