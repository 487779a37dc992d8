/**
 * The pure protocol: every decision that could lose or fork committed data if it were wrong. It takes events and
 * returns effects, without threads, clocks, I/O or randomness. {@link io.github.reactiveraft.core.protocol.RaftCore} is
 * the entry point. Public for this module and the test kit; not an API.
 *
 * <p><b>A vote</b>, as in figure 2 of the paper:
 *
 * <ol>
 *   <li>{@code CandidateRules.onElectionTimeout} starts a pre-vote. If that is won,
 *       {@code RoleTransitions.becomeCandidate} raises the term.
 *   <li>{@code VoteRules.onRequestVote} grants or denies the vote. {@code StepEffects} holds the reply back until the
 *       vote is on disk.
 *   <li>{@code CandidateRules.onBallotClosed} counts the votes, and calls {@code RoleTransitions.becomeLeader}.
 * </ol>
 *
 * <p><b>An append:</b>
 *
 * <ol>
 *   <li>{@code LeaderRules.onProposed} appends the entries, and {@code AppendRequests.cut} builds the request.
 *   <li>{@code FollowerRules.onAppendEntries} takes the receiver's five steps.
 *   <li>{@code LeaderRules.onAppendAnswered} raises matchIndex, and {@code countCopies} raises commitIndex.
 * </ol>
 *
 * <p>The paper assumes that there is one cluster, and that every member keeps its disk. Four classes do without these
 * assumptions, and a first reading can skip all calls to them. {@code PeerIdentities} checks the sender of a message,
 * and {@code DirectoryRules} the replacement of a disk. {@code ClusterIdRules} gives a cluster its id.
 * {@code LegacyIdentityRules} decides for clusters of earlier releases, which have no id.
 *
 * <p>The comment of a safety rule gives a schedule that would go wrong without it. The voters are A, B and C unless it
 * names others, and 2/5 is the entry of term 2 at index 5.
 */
@NullMarked
package io.github.reactiveraft.core.protocol;

import org.jspecify.annotations.NullMarked;
