/** Clients in other processes than the cluster, over real connections. */
@NullMarked
package io.github.reactiveraft.system.remote;

import org.jspecify.annotations.NullMarked;
