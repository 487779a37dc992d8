/** Tests of how a run is judged. */
@NullMarked
package io.github.reactiveraft.test.chaos.verdict;

import org.jspecify.annotations.NullMarked;
