/** What exists only for the clients and members of earlier releases. Internal: it may change in any release. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.compat;

import org.jspecify.annotations.NullMarked;
