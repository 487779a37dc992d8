/** The replicated list of hosts and groups. */
@NullMarked
package io.github.reactiveraft.core.internal.host.catalog;

import org.jspecify.annotations.NullMarked;
