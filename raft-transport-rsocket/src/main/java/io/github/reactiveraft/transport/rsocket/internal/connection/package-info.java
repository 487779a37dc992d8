/** TCP connections below RSocket: event loops, framing, memory limits, and opening a connection again. Internal. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.internal.connection;

import org.jspecify.annotations.NullMarked;
