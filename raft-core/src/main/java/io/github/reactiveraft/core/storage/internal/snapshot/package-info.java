/**
 * Snapshot files. They are staged while they are written, then adopted, and deleted when later ones replace them.
 * Images from other members are checked while they arrive. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.storage.internal.snapshot;

import org.jspecify.annotations.NullMarked;
