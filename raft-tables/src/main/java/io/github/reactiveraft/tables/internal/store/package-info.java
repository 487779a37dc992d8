/** Sorted rows in persistent collections. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.tables.internal.store;

import org.jspecify.annotations.NullMarked;
