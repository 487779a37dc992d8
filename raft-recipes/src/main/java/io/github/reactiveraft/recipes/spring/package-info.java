/** Locks for Spring Integration. Needs {@code spring-integration-core}. */
@NullMarked
package io.github.reactiveraft.recipes.spring;

import org.jspecify.annotations.NullMarked;
