/** The storage in memory, for tests and demonstrations. The data lives as long as the storage object. Internal. */
@NullMarked
package io.github.reactiveraft.core.storage.internal.memory;

import org.jspecify.annotations.NullMarked;
