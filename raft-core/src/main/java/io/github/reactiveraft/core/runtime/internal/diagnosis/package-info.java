/**
 * Finds out why there is no leader, or what else is wrong. Facts are collected from what the node sees anyway; a pure
 * function of them names the cause. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
