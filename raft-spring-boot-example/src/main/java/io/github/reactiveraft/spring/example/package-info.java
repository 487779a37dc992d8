/** A WebFlux service that hands out numbers, each once. */
@NullMarked
package io.github.reactiveraft.spring.example;

import org.jspecify.annotations.NullMarked;
