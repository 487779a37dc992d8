/** The seat reservation service of the tutorial, with its web application. */
@NullMarked
package io.github.reactiveraft.spring.seats;

import org.jspecify.annotations.NullMarked;
