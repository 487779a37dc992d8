/** Every public {@code Mono} and {@code Flux}, under the operators of applications. */
@NullMarked
package io.github.reactiveraft.system.streams;

import org.jspecify.annotations.NullMarked;
