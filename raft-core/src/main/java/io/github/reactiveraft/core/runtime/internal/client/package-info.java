/**
 * Where the requests of clients enter a node, which decides whether it serves them itself or asks the leader. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.client;

import org.jspecify.annotations.NullMarked;
