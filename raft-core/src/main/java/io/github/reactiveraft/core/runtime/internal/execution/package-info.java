/** How the leader of a service executes commands on a draft before it proposes their writes. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.execution;

import org.jspecify.annotations.NullMarked;
