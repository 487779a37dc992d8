/**
 * Inspects a directory with the same code as a start, but without changing it. The result says what is damaged, which
 * entries that has removed, and whether a node can start. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.storage.internal.inspect;

import org.jspecify.annotations.NullMarked;
