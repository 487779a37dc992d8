/** The messages between clients and members. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.tables.internal.protocol;

import org.jspecify.annotations.NullMarked;
