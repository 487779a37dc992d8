package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.cli.SimulatorApp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exhaustive search finds planted bugs without a seed. Each schedule is printed, and kept in {@code target}. */
@Tag("sweep")
@Tag("planted-bugs")
class MutantSearchTest {

    private static final Path WORK_DIRECTORY =
            Path.of("target", "mutants-search").toAbsolutePath();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            01-commits-earlier-term-by-counting | figure-8 | elections=2 | Leader Completeness | 14
            02-commit-quorum-one-short | equal-logs | elections=2 | Majority | 4
            03-vote-quorum-one-short | equal-logs | elections=2 | Majority | 2
            04-quorum-unsorted | differing-logs | elections=2 | Majority | 4
            05-truncated-write-counts | differing-logs | writes=2 | Core Invariant | 11
            08-short-append-truncates | equal-logs | elections=1 | Core Invariant | 12
            09-vote-reply-before-persist | equal-logs | writes=1,crashes=1 | Durability | 4
            10-term-not-persisted | snapshot | writes=1,crashes=1 | Core Invariant | 9
            15-leader-counts-itself-early | equal-logs | writes=1 | Core Invariant | 10
            28-longest-log-wins | differing-logs | elections=1 | Leader Completeness | 4
            29-last-term-wins | damaged-log | elections=1 | Leader Completeness | 4
            30-two-votes-a-term | equal-logs | elections=2 | Durability | 7
            31-stale-grant-counts | equal-logs | elections=2 | Majority | 5
            34-heartbeat-advances-match | differing-logs | elections=2 | Majority | 7
            35-commit-beyond-verified | differing-logs | elections=1 | State Machine Safety | 9
            39-deposed-leader-obeyed | equal-logs | elections=2 | Core Invariant | 13
            45-ballots-before-own-vote | snapshot | writes=1 | Durability | 1
            53-snapshot-over-matching-log | figure-8 | elections=2,snapshots=1 | Leader Completeness | 16
            54-snapshot-counts-before-it-is-in-force | snapshot | writes=1 | Durability | 9
            73-doubtful-node-stands | damaged-log | elections=1 | Leader Completeness | 4
            74-lost-entries-denied | damaged-log | elections=1 | Leader Completeness | 4
            83-stale-snapshot-taken-over | snapshot | elections=2 | Majority | 15
            85-longer-log-is-kept | snapshot | elections=1 | State Machine Safety | 6
            90-read-round-used-again | equal-logs | messages=2,elections=2,reads=2 | Fresh Reads | 16
            91-read-before-own-term | differing-logs | reads=1 | Fresh Reads | 8
            92-read-without-a-majority | equal-logs | elections=2,reads=1 | Fresh Reads | 15
            144-two-changes-under-way | equal-logs | elections=2,changes=2 | Leader Completeness | 13
            145-new-voters-commit-alone | joint | elections=2 | Majority | 4
            146-new-voters-elect-alone | joint | elections=2 | Majority | 2
            147-voters-change-at-once | equal-logs | elections=2,changes=1 | Leader Completeness | 12
            148-membership-stays-without-its-entry | joint | elections=1 | Latest Membership | 6
            149-snapshot-brings-no-membership | joint | snapshots=1 | Latest Membership | 11
            150-membership-goes-with-the-old-log | joint | elections=2,changes=1,snapshots=1 | Core Invariant | 15
            155-leader-without-a-vote-counts-itself | equal-logs | changes=2 | Majority | 18
            159-membership-counts-when-committed | equal-logs | changes=2 | Majority | 11
            534-stepping-down-forgets-the-vote | equal-logs | elections=1 | Durability | 5
            536-repeated-append-acknowledged-early | equal-logs | writes=1 | Durability | 10
            537-old-answer-confirms-a-read | differing-logs | reads=1 | Fresh Reads | 8
            """)
    void searchFindsAShortestSchedule(String name, String scenario, String bounds, String property, int steps)
            throws IOException {
        Mutant mutant = Mutant.named(name);
        Finder finder = new SearchFinder(scenario, bounds);
        try (PlainCompiler compiler = new PlainCompiler()) {
            Overlay overlay = Overlay.of(mutant, compiler, WORK_DIRECTORY);

            Optional<String> conclusion = ChildJvm.run(finder, finder.command(mutant), overlay);

            String output = Files.readString(overlay.output(finder.name()));
            System.out.println(name + ": " + mutant.broken() + "\n" + output);
            assertThat(conclusion).hasValueSatisfying(json -> assertThat(json).contains("\"steps\":" + steps + "}"));
            assertThat(output).containsSubsequence(" 1. ", "Violated: " + property);
        }
    }

    private record SearchFinder(String scenario, String bounds) implements Finder {

        @Override
        public String name() {
            return "search";
        }

        @Override
        public List<String> command(Mutant mutant) {
            return List.of(SimulatorApp.class.getName(), "search", "--scenario", scenario, "--bounds", bounds);
        }

        @Override
        public Duration timeout() {
            return Duration.ofMinutes(10);
        }
    }
}
