/**
 * The state of the application on this node: committed entries are applied to it, in order. Snapshots of it are taken,
 * kept, fetched and restored, and digests compared with those of other replicas. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.state;

import org.jspecify.annotations.NullMarked;
