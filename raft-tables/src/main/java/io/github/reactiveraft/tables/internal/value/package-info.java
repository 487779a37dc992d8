/** The contents of ranges and messages, below both the API and the state machine. Internal. */
@NullMarked
package io.github.reactiveraft.tables.internal.value;

import org.jspecify.annotations.NullMarked;
