/** Binds a node to its cluster, and says what follows from the handshakes of others. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.identity;

import org.jspecify.annotations.NullMarked;
