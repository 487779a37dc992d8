/** What only clusters without an id, and storages and transports of earlier releases, need. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.compat;

import org.jspecify.annotations.NullMarked;
