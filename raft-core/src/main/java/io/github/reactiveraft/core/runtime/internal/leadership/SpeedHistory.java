package io.github.reactiveraft.core.runtime.internal.leadership;

import java.util.ArrayList;
import java.util.List;

/**
 * How fast the members were in the last few rounds of measuring, with one {@link SpeedTable} for each round.
 *
 * @param roundCount the number of all rounds so far, including those that are no longer kept
 * @param rounds the kept tables, the oldest first
 * @param worst each member's worst figures in the kept rounds. Figures vary, so a member's latest figure is compared
 *     with the worst ones of the others
 */
public record SpeedHistory(long roundCount, List<SpeedTable> rounds, SpeedTable worst) {

    public static final SpeedHistory NONE = new SpeedHistory(0, List.of(SpeedTable.EMPTY), SpeedTable.EMPTY);

    private static final int KEPT_ROUNDS = 6;

    public SpeedTable latest() {
        return rounds.get(rounds.size() - 1);
    }

    public SpeedHistory after(SpeedTable round) {
        List<SpeedTable> kept = new ArrayList<>(rounds.subList(rounds.size() < KEPT_ROUNDS ? 0 : 1, rounds.size()));
        kept.add(round);
        return new SpeedHistory(
                roundCount + 1, List.copyOf(kept), kept.stream().reduce(SpeedTable.EMPTY, SpeedTable::worse));
    }
}
