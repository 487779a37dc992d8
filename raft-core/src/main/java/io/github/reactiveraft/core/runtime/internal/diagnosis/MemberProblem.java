package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;

/**
 * Something that keeps a member from taking part.
 *
 * @param cause what it is
 * @param member whom it keeps
 * @param subject who or what has the problem, as the start of a clause
 * @param predicate what is wrong; fits one subject or several
 * @param remedy what to do; {@code %s} stands for the names of the members
 */
record MemberProblem(Cause cause, NodeId member, String subject, String predicate, String remedy) {}
