/** The state machine of a service. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.tables.internal.machine;

import org.jspecify.annotations.NullMarked;
