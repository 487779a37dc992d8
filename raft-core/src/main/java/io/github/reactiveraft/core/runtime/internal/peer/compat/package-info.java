/** What only calls to peers of earlier releases need. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.peer.compat;

import org.jspecify.annotations.NullMarked;
