/** Real processes at the limits of their heaps. */
@NullMarked
package io.github.reactiveraft.system.limits;

import org.jspecify.annotations.NullMarked;
