/** Code that the manual shows. A test checks that both are equal. */
@NullMarked
package io.github.reactiveraft.examples.readme;

import org.jspecify.annotations.NullMarked;
