/** Dense seeds: a short time of high load, in which every answer is checked at once. */
@NullMarked
package io.github.reactiveraft.test.chaos.dense;

import org.jspecify.annotations.NullMarked;
