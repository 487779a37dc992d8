/** Services of typed commands and queries over tables. Begin with {@link io.github.reactiveraft.tables.Service}. */
@NullMarked
package io.github.reactiveraft.tables;

import org.jspecify.annotations.NullMarked;
