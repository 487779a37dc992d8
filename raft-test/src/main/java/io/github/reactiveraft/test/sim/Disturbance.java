package io.github.reactiveraft.test.sim;

/**
 * Random faults of messages; each is drawn independently.
 *
 * @param requestLoss the probability that a request is lost; the caller sees the same as with a cut link
 * @param replyLoss the probability that a reply is lost
 * @param duplication the probability that a request is delivered twice; the second reply is dropped
 * @param lateReplay the probability that such a copy arrives late, by up to 60 s, maybe at a later process of the node
 * @param corruption the probability that the bytes of a message are damaged; needs a {@link SimNetwork#codec codec}
 * @param resetsPerMinute how often a connection is reset while it is used
 */
public record Disturbance(
        double requestLoss,
        double replyLoss,
        double duplication,
        double lateReplay,
        double corruption,
        double resetsPerMinute) {

    /** No random faults. */
    public static final Disturbance NONE = new Disturbance(0, 0, 0, 0, 0, 0);

    private static final double LATE_SHARE = 0.01;

    /**
     * Checks the range of the values.
     *
     * @throws IllegalArgumentException if a probability is not between 0 and 1, or the rate is negative
     */
    public Disturbance {
        requireProbability("requestLoss", requestLoss);
        requireProbability("replyLoss", replyLoss);
        requireProbability("duplication", duplication);
        requireProbability("lateReplay", lateReplay);
        requireProbability("corruption", corruption);
        if (!(resetsPerMinute >= 0)) {
            throw new IllegalArgumentException("resetsPerMinute is at least 0, but is " + resetsPerMinute);
        }
    }

    /**
     * A copy that loses requests and replies with this probability. This applies only to
     * {@link NetworkModel.Carriage#PACKETS}.
     */
    public Disturbance withLoss(double probability) {
        return new Disturbance(probability, probability, duplication, lateReplay, corruption, resetsPerMinute);
    }

    /**
     * A copy that duplicates requests with this probability; one in a hundred duplicates arrives late. This applies
     * only to {@link NetworkModel.Carriage#PACKETS}.
     */
    public Disturbance withDuplication(double probability) {
        return withDuplication(probability, LATE_SHARE);
    }

    /**
     * A copy that duplicates requests with this probability; the fraction {@code lateShare} of the duplicates arrives
     * late. This applies only to {@link NetworkModel.Carriage#PACKETS}.
     */
    public Disturbance withDuplication(double probability, double lateShare) {
        return new Disturbance(requestLoss, replyLoss, probability, lateShare, corruption, resetsPerMinute);
    }

    /** A copy that damages the bytes of messages with this probability. */
    public Disturbance withCorruption(double probability) {
        return new Disturbance(requestLoss, replyLoss, duplication, lateReplay, probability, resetsPerMinute);
    }

    /** A copy that resets connections this often. */
    public Disturbance withResets(double perMinute) {
        return new Disturbance(requestLoss, replyLoss, duplication, lateReplay, corruption, perMinute);
    }

    private static void requireProbability(String name, double value) {
        if (!(value >= 0 && value <= 1)) {
            throw new IllegalArgumentException(name + " takes 0 to 1, but is " + value);
        }
    }
}
