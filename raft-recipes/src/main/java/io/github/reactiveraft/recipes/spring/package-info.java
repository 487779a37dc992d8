/** Distributed locks for Spring Integration. Add {@code spring-integration-core} to your dependencies. */
@NullMarked
package io.github.reactiveraft.recipes.spring;

import org.jspecify.annotations.NullMarked;
