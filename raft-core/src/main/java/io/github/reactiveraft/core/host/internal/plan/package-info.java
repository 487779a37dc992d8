/** Decides where replicas and leaders go, and says what is wrong. Pure. */
@NullMarked
package io.github.reactiveraft.core.host.internal.plan;

import org.jspecify.annotations.NullMarked;
