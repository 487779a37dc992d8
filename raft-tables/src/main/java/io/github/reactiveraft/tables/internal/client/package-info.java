/** The parts of a service client. Internal: may change in any release. */
@NullMarked
package io.github.reactiveraft.tables.internal.client;

import org.jspecify.annotations.NullMarked;
