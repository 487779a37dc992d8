/** How a follower sends commands and reads to the leader, and what the leader's answers mean. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.forwarding;

import org.jspecify.annotations.NullMarked;
