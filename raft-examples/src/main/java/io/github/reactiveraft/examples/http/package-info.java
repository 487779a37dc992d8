/**
 * What an HTTP service in front of a cluster needs, whatever its state machine: limits, errors and server-sent events.
 * Internal.
 */
@NullMarked
package io.github.reactiveraft.examples.http;

import org.jspecify.annotations.NullMarked;
