/** Keys and their rotation, the handshake, and who may connect and do what. Internal. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.internal.tls;

import org.jspecify.annotations.NullMarked;
