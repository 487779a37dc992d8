package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.session.ClusterSelector.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSelectorTest {

    private static final ClusterId OWN = ClusterId.of(1, 1);
    private static final ClusterId OTHER = ClusterId.of(2, 2);

    private final ClusterSelector selector = new ClusterSelector();

    @ParameterizedTest
    @CsvSource({
        "3 member led, a b c, true",
        "3 member led restored, a b c, false",
        "3 member led, a, true",
        "1 member led, a, false",
        "3 member led, x y z, false"
    })
    void firstIdIsTakenOnlyFromAClusterThatContinuesTheOwnOne(String report, String addresses, boolean isTaken) {
        selector.begin(cluster(null, "3 member led", "a b c"));

        Optional<Cluster> found = selector.withFirstId(List.of(cluster(OTHER, report, addresses)));

        assertThat(found.isPresent()).isEqualTo(isTaken);
    }

    @Test
    void restoreAtAFormerAddressDoesNotKeepTheClientFromLearningWhereItsClusterHasMoved() {
        selector.begin(cluster(null, "3 member led", "a b c"));

        survey(null, 0, cluster(null, "3 member led", "x y z"), cluster(OTHER, "3 member led restored", "a"));

        Cluster identified = cluster(OWN, "3 member led", "x y z");
        assertThat(selector.withFirstId(List.of(identified))).contains(identified);
    }

    @ParameterizedTest
    @CsvSource({"4, false", "6, true"})
    void earlierGroupOfTheSameHostsIsNeverFollowed(int number, boolean isFollowed) {
        selector.begin(cluster(OWN, "3 member led group=5", "a b c"));

        Optional<Cluster> next = survey(OWN, 0, cluster(OTHER, "3 member led group=" + number, "a b c"));

        assertThat(next.isPresent()).isEqualTo(isFollowed);
    }

    @Test
    void laterGroupOnOtherHostsIsFollowedAtOnceEvenIfAHostStillLeadsTheEarlierOne() {
        Cluster later = cluster(OTHER, "3 member led group=6", "x y z");
        selector.begin(cluster(OWN, "3 member led group=5", "a b c"));

        assertThat(survey(OWN, 0, later, cluster(OWN, "3 member led group=5", "a")))
                .contains(later);
    }

    @ParameterizedTest
    @CsvSource({"15, false", "16, true"})
    void onlyTheLatestSixteenForeignClustersAreRemembered(int laterCount, boolean isFollowed) {
        Cluster own = cluster(OWN, "3 member led", "a b c");
        selector.begin(own);
        survey(OWN, 0, own, cluster(OTHER, "1 member led", "x"));
        for (int i = 0; i < laterCount; i++) {
            survey(OWN, 0, own, cluster(ClusterId.of(3, i + 1), "1 member led", "x"));
        }

        Optional<Cluster> next = survey(OWN, 1, cluster(OTHER, "3 member led", "a b c"));

        assertThat(next.isPresent()).isEqualTo(isFollowed);
    }

    @ParameterizedTest
    @CsvSource({"15, true", "16, false"})
    void longGapBetweenSurveysDoesNotCountAsTimeThatAnotherClusterHasServed(int gap, boolean isFollowed) {
        Cluster restored = cluster(OTHER, "1 member led restored", "x");
        selector.begin(cluster(OWN, "3 member led", "a b c"));

        assertThat(survey(OWN, 0, restored)).isEmpty();
        assertThat(survey(OWN, gap, restored).isPresent()).isEqualTo(isFollowed);
        assertThat(survey(OWN, gap + 5, restored)).contains(restored);
    }

    @Test
    void timeThatOneClusterHasServedDoesNotCountForAnother() {
        Cluster second = cluster(ClusterId.of(3, 3), "1 member led restored", "x");
        selector.begin(cluster(OWN, "3 member led", "a b c"));
        survey(OWN, 0, cluster(OTHER, "1 member led restored", "x"));

        assertThat(survey(OWN, 5, second)).isEmpty();
        assertThat(survey(OWN, 10, second)).contains(second);
    }

    private Optional<Cluster> survey(@Nullable ClusterId own, int second, Cluster... found) {
        return selector.onSurvey(own, List.of(found), Duration.ofSeconds(second));
    }

    private static Cluster cluster(@Nullable ClusterId id, String rest, String addresses) {
        return new Cluster(
                id,
                Stream.of(addresses.split(" ", -1))
                        .map(node -> NodeReport.parse(node, node + " " + (id == null ? "-" : id) + " " + rest))
                        .toList());
    }
}
