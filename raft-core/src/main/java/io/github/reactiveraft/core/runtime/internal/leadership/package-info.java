/**
 * Decides who may lead, who is next, and when a leader hands over for speed (ADR 0068). It has no stream and no I/O. A
 * mistake here can only cost time, so nothing is stored.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.leadership;

import org.jspecify.annotations.NullMarked;
