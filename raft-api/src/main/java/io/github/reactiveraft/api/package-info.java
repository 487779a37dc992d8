/**
 * The stable API for applications: the state machine they write, the node or client they use, its settings and errors.
 * These types use none of {@code model} or {@code spi}, which may change in a minor version.
 *
 * <p>Begin with {@link io.github.reactiveraft.api.StateMachine} and {@link io.github.reactiveraft.api.RaftClient}. The
 * documentation uses these terms:
 *
 * <ul>
 *   <li>A <em>node</em> is one running instance of the library, and a <em>member</em> is a node that belongs to the
 *       cluster. Each has a <em>replica</em>: its own copy of the state machine.
 *   <li>The <em>log</em> is the list of commands that all members share, and an <em>index</em> is a position in it. One
 *       member, the <em>leader</em>, adds to it. Each election of a leader begins a new, numbered <em>term</em>.
 *   <li>A <em>quorum</em> is a majority of the voters. An entry is <em>committed</em> when the leader has stored it on
 *       a quorum so that no later leader can lack it. Only then is it applied.
 *   <li>A <em>session</em> numbers the commands of one client, so that a command that is sent again runs only once.
 *   <li>A <em>voter</em> is a member that takes part in elections and counts towards the quorum. A <em>learner</em>
 *       receives the log, but does not vote.
 *   <li>A <em>group</em> is one replicated log with its state machine and its leader. A <em>host</em> runs replicas of
 *       many groups in one process.
 *   <li>A <em>command</em> changes the state and has a <em>result</em>. A <em>query</em> reads the state and has an
 *       <em>answer</em>. A command can also emit <em>changes</em>, which clients receive through a <em>watch</em>.
 *   <li>The <em>log time</em> is the timestamp that the leader writes into each log entry.
 *   <li>The <em>feature level</em> of a cluster says which features of this library are switched on. It rises when all
 *       members support a higher level, unless the setting {@code max-feature-level} holds it back.
 *   <li>A <em>service</em> is a state machine that is built with {@code raft-tables}. The <em>recipes</em> are the
 *       ready-made locks, maps and queues of {@code raft-recipes}.
 * </ul>
 *
 * <p>A reference such as §5.2 is to the Raft paper, and one such as "thesis §6.3" is to Diego Ongaro's dissertation.
 */
@NullMarked
package io.github.reactiveraft.api;

import org.jspecify.annotations.NullMarked;
