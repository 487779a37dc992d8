package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.replica.IdleBeat;
import io.github.reactiveraft.core.host.internal.replica.IdleTracker;
import java.util.List;

/**
 * What one other host has answered to the heartbeats of idle groups. Their leaders are told only of changes, so an
 * answer that stays the same touches no replica. On the host's loop only.
 */
final class IdleAnswers {

    private final NodeId host;
    private final RunningReplicas replicas;
    private List<IdleBeat> beats = List.of();
    private List<IdleBeat.Answer> answers = List.of();

    IdleAnswers(NodeId host, RunningReplicas replicas) {
        this.host = host;
        this.replicas = replicas;
    }

    /** Both lists are in the order of the groups' numbers. */
    void update(List<IdleBeat> sent, List<IdleBeat.Answer> received) {
        int old = 0;
        for (int i = 0; i < sent.size(); i++) {
            IdleBeat beat = sent.get(i);
            while (old < beats.size()
                    && !beats.get(old).isSame(beat)
                    && beats.get(old).group() <= beat.group()) {
                old++;
            }
            boolean isKnown = old < beats.size() && beats.get(old).isSame(beat);
            if (!isKnown || answers.get(old) != received.get(i) || received.get(i) == IdleBeat.Answer.DIFFERENT) {
                tell(beat, received.get(i));
            }
            old += isKnown ? 1 : 0;
        }
        beats = sent;
        answers = received;
    }

    /** The host has been silent for too long. */
    void expire() {
        beats.forEach(beat -> tell(beat, IdleBeat.Answer.ABSENT));
        update(List.of(), List.of());
    }

    private void tell(IdleBeat beat, IdleBeat.Answer answer) {
        IdleTracker idle = replicas.tracker(beat.group());
        if (idle != null) {
            idle.answered(host, beat, answer);
        }
    }
}
