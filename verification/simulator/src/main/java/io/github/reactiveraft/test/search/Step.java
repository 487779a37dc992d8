package io.github.reactiveraft.test.search;

import io.github.reactiveraft.test.search.MemberGraph.Transition;
import org.jspecify.annotations.Nullable;

/**
 * One line of a schedule.
 *
 * @param transition what a member does; null if the message is lost
 * @param message the message that leaves the network; null if the member acts by itself
 */
record Step(@Nullable Transition transition, @Nullable Hashed<Message> message) {}
