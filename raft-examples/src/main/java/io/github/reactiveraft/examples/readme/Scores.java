package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;

// snippet: service
/** The points of each player, which must never be negative. */
public final class Scores {

    public record Add(String player, long points) implements Command<Long> {}

    public record PointsOf(String player) implements Query<Long> {}

    public static final Table<String, Long> POINTS = Table.of("points", String.class, Long.class);

    public static final Service SERVICE = Service.named("scores")
            .table(POINTS)
            .command(Add.class, (add, tx) -> {
                long total = Math.addExact(tx.get(POINTS, add.player()).orElse(0L), add.points());
                if (total < 0) {
                    throw new Refusal(add.player() + " has too few points");
                }
                return tx.put(POINTS, add.player(), total);
            })
            .query(
                    PointsOf.class,
                    (query, view) -> view.get(POINTS, query.player()).orElse(0L))
            .build();

    private Scores() {}
}
// end
