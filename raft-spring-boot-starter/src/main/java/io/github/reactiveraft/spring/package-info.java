/** A node or a client in a Spring Boot application, and a test slice for it. See {@code docs/develop/spring.md}. */
@NullMarked
package io.github.reactiveraft.spring;

import org.jspecify.annotations.NullMarked;
