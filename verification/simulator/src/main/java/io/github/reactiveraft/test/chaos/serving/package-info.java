/** Faults that stay, and the check that a healthy majority serves in spite of them. */
@NullMarked
package io.github.reactiveraft.test.chaos.serving;

import org.jspecify.annotations.NullMarked;
