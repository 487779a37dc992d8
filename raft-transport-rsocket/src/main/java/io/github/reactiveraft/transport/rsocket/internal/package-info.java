/** What the transport shares with the command line. It is not for applications, and may change in any release. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.internal;

import org.jspecify.annotations.NullMarked;
