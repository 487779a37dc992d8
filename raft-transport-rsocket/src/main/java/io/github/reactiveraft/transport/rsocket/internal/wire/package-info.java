/** The bytes of requests, responses and errors, between members and with clients. Internal. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.internal.wire;

import org.jspecify.annotations.NullMarked;
