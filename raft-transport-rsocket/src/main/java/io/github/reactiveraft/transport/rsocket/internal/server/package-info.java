/** The side of a node: accepting connections, answering clients and members, and calling its peers. Internal. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.internal.server;

import org.jspecify.annotations.NullMarked;
