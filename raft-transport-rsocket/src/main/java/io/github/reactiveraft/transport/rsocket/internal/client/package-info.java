/** The remote client: finding the cluster and its leader, batches and watches. Internal. */
@NullMarked
package io.github.reactiveraft.transport.rsocket.internal.client;

import org.jspecify.annotations.NullMarked;
