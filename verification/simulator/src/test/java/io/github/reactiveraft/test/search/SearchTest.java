package io.github.reactiveraft.test.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SearchTest {

    @Test
    void allPropertiesHoldWithinSmallBounds() {
        assertThat(search(SearchPlan.small())).isGreaterThan(200_000);
    }

    @Test
    @Tag("sweep")
    void allPropertiesHoldWithinLargeBounds() {
        assertThat(search(SearchPlan.large())).isGreaterThan(10_000_000);
    }

    /** Searches from the same scenario share states, so only the largest one of each counts. */
    private static long search(List<SearchPlan> plans) {
        Map<String, Long> largest = new TreeMap<>();
        for (SearchPlan plan : plans) {
            SearchResult result = Search.run(plan, count -> {});
            System.out.println(plan + ": " + result.stateCount() + " states");
            assertThat(result.violation())
                    .as("%s%n%s%n", plan, String.join("\n", result.schedule()))
                    .isNull();
            largest.merge(plan.scenario().toString(), result.stateCount(), Math::max);
        }
        return largest.values().stream().mapToLong(Long::longValue).sum();
    }
}
