/** Measures jgroups-raft over TCP, with clients that join the channel as members without a vote. */
@NullMarked
package io.github.reactiveraft.benchmarks.jgroups;

import org.jspecify.annotations.NullMarked;
