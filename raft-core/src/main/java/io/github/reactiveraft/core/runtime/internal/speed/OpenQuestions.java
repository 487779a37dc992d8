package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.group.SpeedMeter.UNKNOWN;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The questions about speed that one follower has not answered yet. While the queue on its link grows, its answers come
 * ever more rarely, so the wait itself has to count as evidence. On the loop only.
 */
final class OpenQuestions {

    /** The oldest comes first. Each ends with its timeout. */
    private final Deque<Question> open = new ArrayDeque<>();

    private Figures told = new Figures(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, 0, false, false);

    /** When a question was sent, and what the follower's links had carried until then. */
    record Question(long sentAt, long carriedBytes, long replicatedBytes) {}

    void sent(Question question) {
        open.add(question);
    }

    void answered(Figures figures) {
        told = figures;
    }

    /** A question was answered or has failed. Earlier ones then no longer tell how long the queue is. */
    void ended(Question question) {
        open.removeIf(other -> other.sentAt() - question.sentAt() <= 0);
    }

    /**
     * The oldest question, if the follower has acknowledged entries since the latest one was sent. Otherwise it may be
     * down or cut off, which is no slowness.
     */
    Optional<Question> waitingInQueue(long replicatedBytes) {
        return open.isEmpty() || open.getLast().replicatedBytes() == replicatedBytes
                ? Optional.empty()
                : Optional.of(open.getFirst());
    }

    /** What still holds of the follower's last answer. One that was excused stays so. */
    Figures lastingFigures() {
        return new Figures(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, told.bestRoundTrip(), told.hasLed(), false);
    }
}
