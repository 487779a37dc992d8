/** The replicated list of hosts and groups. */
@NullMarked
package io.github.reactiveraft.core.host.internal.catalog;

import org.jspecify.annotations.NullMarked;
