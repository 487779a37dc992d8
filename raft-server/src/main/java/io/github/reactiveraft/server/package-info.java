/** {@code raft-server.jar}: members that serve the recipes. */
@NullMarked
package io.github.reactiveraft.server;

import org.jspecify.annotations.NullMarked;
