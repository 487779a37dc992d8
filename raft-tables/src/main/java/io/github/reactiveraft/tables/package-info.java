/**
 * Services of typed commands and queries over tables. Begin with {@link io.github.reactiveraft.tables.Service}, or with
 * {@link io.github.reactiveraft.tables.RecordMachine} for a state machine whose state is one record.
 *
 * <p>The documentation uses these terms, in addition to those of the package {@code io.github.reactiveraft.api}:
 *
 * <ul>
 *   <li>A <em>release</em> is one version of your application.
 *   <li>The <em>schema</em> of a service is its tables, commands, events, refusals, consumers, unique indexes and
 *       features, with their fields. The cluster switches to a new schema once all members run a release that declares
 *       it.
 *   <li><em>Failed work</em> is a failed timer, event delivery or row migration, which has no caller to receive its
 *       error. The cluster keeps a list, from which an operator can retry or discard it with {@code raft failed}.
 * </ul>
 */
@NullMarked
package io.github.reactiveraft.tables;

import org.jspecify.annotations.NullMarked;
