package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.core.protocol.Quorum;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node sees at one moment.
 *
 * @param status its own status
 * @param address where it listens
 * @param leaderless how long it has not led nor heard a leader; zero if there is one
 * @param isElectionOverdue whether that is longer than elections take
 * @param blocked how long its thread has done nothing, though it should have; null if it works
 * @param stall how long the process was paused a moment ago; null if it did not
 * @param machineDelay how long commands or reads wait for a state machine that blocks, if that is long; else null
 * @param wrongMembers why a wrong list of members keeps it from serving; null if none does
 * @param lostData why other members do not count it; null if they do
 * @param lateHeartbeats how rarely the leader is heard, if that is too rare; else null
 * @param wrongClock what is wrong with the clocks; null if nothing is
 * @param removal what to do because it was removed; null if it was not
 * @param quorum decides what a majority is
 * @param members the other members, in the order of their names
 */
record NodeFacts(
        RaftStatus status,
        String address,
        Duration leaderless,
        boolean isElectionOverdue,
        @Nullable Duration blocked,
        @Nullable Duration stall,
        @Nullable Duration machineDelay,
        @Nullable String wrongMembers,
        @Nullable String lostData,
        @Nullable Duration lateHeartbeats,
        @Nullable String wrongClock,
        @Nullable String removal,
        Quorum quorum,
        List<MemberFacts> members) {

    boolean hasLeader() {
        return leaderless.isZero();
    }
}
