/** Tests of state machines whose state is a record, on whole clusters. */
@NullMarked
package io.github.reactiveraft.test.records;

import org.jspecify.annotations.NullMarked;
