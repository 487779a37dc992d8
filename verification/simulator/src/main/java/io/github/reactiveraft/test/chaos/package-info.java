/**
 * The project's own laboratory: whole clusters under random faults. The seed decides what happens to nodes, disks,
 * clocks, network and clients. At the end all faults are repaired, and the cluster must recover. A linearizability
 * checker and the committed log show whether the answers to clients were right.
 */
@NullMarked
package io.github.reactiveraft.test.chaos;

import org.jspecify.annotations.NullMarked;
