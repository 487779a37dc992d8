/** The requests to the catalog of groups, which hosts and their clients share. */
@NullMarked
package io.github.reactiveraft.api.host.internal;

import org.jspecify.annotations.NullMarked;
