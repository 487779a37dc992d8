/** Load in conditions that the checks of the sweep do not choose. */
@NullMarked
package io.github.reactiveraft.test.load;

import org.jspecify.annotations.NullMarked;
