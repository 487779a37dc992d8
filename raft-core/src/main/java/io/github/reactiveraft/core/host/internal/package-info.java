/** Runs a host: its heartbeats, its replicas, and its part in the placement (ADR 0056). */
@NullMarked
package io.github.reactiveraft.core.host.internal;

import org.jspecify.annotations.NullMarked;
