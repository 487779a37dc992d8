/** Curator's lock on ZooKeeper. */
@NullMarked
package io.github.reactiveraft.benchmarks.zookeeper;

import org.jspecify.annotations.NullMarked;
