/** What a host gives the parts of a Raft group, each only what it needs. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.group;

import org.jspecify.annotations.NullMarked;
