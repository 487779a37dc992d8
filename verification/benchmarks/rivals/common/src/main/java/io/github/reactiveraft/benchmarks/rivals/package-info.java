/** Code that several rivals need because their clients lack it. */
@NullMarked
package io.github.reactiveraft.benchmarks.rivals;

import org.jspecify.annotations.NullMarked;
