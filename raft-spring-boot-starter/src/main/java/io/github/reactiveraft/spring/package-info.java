/**
 * Runs a node, a host or a remote client in a Spring Boot application, configured by {@code raft.*} properties. The
 * manual describes them in {@code docs/develop/spring.md}. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.spring.RaftAutoConfiguration} creates the beans. Spring Boot applies it
 *       automatically.
 *   <li>{@link io.github.reactiveraft.spring.RaftTest} tests the application on a simulated cluster.
 *   <li>{@link io.github.reactiveraft.spring.Idempotent} makes a repeated HTTP request run its commands only once.
 *   <li>{@link io.github.reactiveraft.spring.ServerSentEvents} streams rows and events to a browser.
 *   <li>{@link io.github.reactiveraft.spring.RaftCustomizer} sets options that have no property.
 * </ul>
 */
@NullMarked
package io.github.reactiveraft.spring;

import org.jspecify.annotations.NullMarked;
