/**
 * Drives the real {@code RaftCore} of three members through every order of events within given bounds, and checks the
 * safety properties of Raft. Begin with {@link io.github.reactiveraft.test.search.Search}. {@code Actions} lists what
 * can happen, and {@code History} and {@code SafetyChecks} say what must hold.
 */
@NullMarked
package io.github.reactiveraft.test.search;

import org.jspecify.annotations.NullMarked;
