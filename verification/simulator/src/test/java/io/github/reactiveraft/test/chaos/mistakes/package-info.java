/** Tests of the runs in which an operator makes mistakes. */
@NullMarked
package io.github.reactiveraft.test.chaos.mistakes;

import org.jspecify.annotations.NullMarked;
