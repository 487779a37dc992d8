/** What a host gives each of its replicas: schedulers, a clock that can pause, a transport and budgets. */
@NullMarked
package io.github.reactiveraft.core.host.internal.replica;

import org.jspecify.annotations.NullMarked;
