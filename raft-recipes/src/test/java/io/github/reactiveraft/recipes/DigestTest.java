package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DigestTest {

    private static long digest(int version, long count) {
        RecipeState state = new RecipeState(new RecipeState.Position(0, 0, 0));
        state.moveTo(new RecipeState.Position(1, 1, 1), null, version);
        state.put(new CounterRules.Count("visits", 99));
        state.put(new CounterRules.Count("visits", count));
        return state.digest();
    }

    @Test
    void coversValuesFromVersion3On() {
        assertThat(digest(2, 1)).as("as in release 0.3").isEqualTo(digest(2, 2));
        assertThat(digest(3, 1)).isNotEqualTo(digest(3, 2));
    }
}
