package io.github.reactiveraft.tables;

import static io.github.reactiveraft.tables.EvolutionTest.NAMES;
import static io.github.reactiveraft.tables.EvolutionTest.USERS;
import static io.github.reactiveraft.tables.EvolutionTest.assertRefused;
import static io.github.reactiveraft.tables.EvolutionTest.first;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.EvolutionTest.Add;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Migrations of the service in {@link EvolutionTest}. */
class MigrationTest {

    private final Member old = Member.of(first().build());

    private static ServiceBuilder moving() {
        return first().table(NAMES)
                .migration("z-move", USERS, (row, tx) -> {
                    tx.remove(USERS, row.key());
                    tx.put(NAMES, row.key(), row.value().name().substring(1));
                })
                .migration("a-shout", NAMES, (row, tx) -> tx.put(NAMES, row.key(), row.value() + "!"));
    }

    @Test
    void migrationsRunInTheirOrderInPortionsAndAcrossARestart() {
        IntStream.range(0, 2_500).forEach(id -> old.submit(new Add("" + id, "ann")));
        Member next = old.restartedAs(moving().quota(1).build());

        // The quota, and then the schema.
        next.apply(next.machine.upgradeCommand().orElseThrow());
        next.apply(next.machine.upgradeCommand().orElseThrow());
        assertThatThrownBy(() -> next.submit(new Add("x", "bob"))).isInstanceOf(RaftException.Unavailable.class);
        assertThat(next.apply(Signature.message(new Add("x", "bob")))).isEqualTo(Outcomes.BUSY);
        Member restarted = next.restartedAs(moving().quota(1).build());
        restarted.advance(Duration.ofSeconds(1));

        assertThat(restarted.read(new BuiltIn.GetStatus()).tables()).isEqualTo(Map.of("users", 0L, "names", 2_500L));
        assertThat(restarted.rows(NAMES)).contains("'nn!'").doesNotContain("'nn'", "!!");
    }

    @Test
    void tableIsRetiredOnlyAfterItsMigrationHasEmptiedIt() {
        old.submit(new Add("1", "ann"));
        old.submit(new Add("2", ""));
        Service skipping = moving().retire("table users").build();

        Member next = old.restartedAs(skipping).upgrade();
        assertThat(next.rows(NAMES)).isEqualTo("[{'key':'1','value':'nn!'}]");
        assertThat(next.rows(USERS)).contains("'key':'2'");
        assertThat(next.read(new BuiltIn.GetStatus()).pending()).contains("retire table users");

        old.submit(new Add("2", "bob"));
        assertThat(old.restartedAs(skipping)
                        .upgrade()
                        .read(new BuiltIn.GetStatus())
                        .pending())
                .isEmpty();
    }

    @Test
    void releaseWithoutAMigrationNeedsDataThatHasHadIt() {
        Service without = first().table(NAMES)
                .requireFeature("z-move")
                .requireFeature("a-shout")
                .build();

        assertRefused(old, without, "from before the feature z-move");
        assertThat(old.restartedAs(moving().build())
                        .upgrade()
                        .restartedAs(without)
                        .machine
                        .upgradeCommand())
                .isEmpty();
        assertThat(Member.of(without)
                        .replayedBy(without)
                        .submit(new Add("1", "ann"))
                        .name())
                .isEqualTo("ann");
    }

    @Test
    void migrationCannotChaseItsOwnOutput() {
        old.submit(new Add("1", "ann"));
        Service chasing = first().migration("copy", USERS, (row, tx) -> tx.put(USERS, row.key() + "1", row.value()))
                .build();

        assertThat(old.restartedAs(chasing).upgrade().rows(USERS)).isEqualTo(old.rows(USERS));
    }
}
