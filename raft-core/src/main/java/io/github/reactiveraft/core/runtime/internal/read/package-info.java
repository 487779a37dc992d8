/** Reads: asking for a read index, waiting until the state has reached it, and answering queries. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.read;

import org.jspecify.annotations.NullMarked;
