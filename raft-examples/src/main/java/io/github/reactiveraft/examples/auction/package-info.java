/** An auction as a state machine of records. */
@NullMarked
package io.github.reactiveraft.examples.auction;

import org.jspecify.annotations.NullMarked;
