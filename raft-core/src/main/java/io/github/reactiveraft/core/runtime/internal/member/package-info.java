/**
 * Changes of the membership as callers see them: any member takes the request, the leader begins the change, and the
 * steps are read from what the leader reports. The leader's role carries it out.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.member;

import org.jspecify.annotations.NullMarked;
