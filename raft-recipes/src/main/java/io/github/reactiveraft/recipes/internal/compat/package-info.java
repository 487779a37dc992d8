/** Behaviour that only programs of earlier releases rely on. Internal. */
@NullMarked
package io.github.reactiveraft.recipes.internal.compat;

import org.jspecify.annotations.NullMarked;
