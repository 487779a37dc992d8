/** How members of a cluster without an id recognise each other, as in release 0.2. Pure, like the protocol. */
@NullMarked
package io.github.reactiveraft.core.protocol.compat;

import org.jspecify.annotations.NullMarked;
