/** The {@code raft} command line, for clusters with any state machine. A program, not an API. */
@NullMarked
package io.github.reactiveraft.cli;

import org.jspecify.annotations.NullMarked;
