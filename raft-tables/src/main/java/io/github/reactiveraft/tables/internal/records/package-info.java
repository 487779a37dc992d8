/** The state machine behind a {@code RecordMachine}, whose state is one immutable value. Internal. */
@NullMarked
package io.github.reactiveraft.tables.internal.records;

import org.jspecify.annotations.NullMarked;
