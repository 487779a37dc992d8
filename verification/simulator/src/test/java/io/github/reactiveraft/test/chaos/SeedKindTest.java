package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeedKindTest {
    @Test
    void sweepRunsEveryKindWithinItsFirstFortySeeds() {
        assertThat(LongStream.rangeClosed(1, 40).mapToObj(SeedKind.ALL::of).distinct())
                .containsExactlyInAnyOrderElementsOf(EnumSet.range(SeedKind.FAULTS, SeedKind.DENSE_HOSTS));
    }

    @Test
    void denseKindsTakeTurnsAndAChosenKindRunsEverySeed() {
        assertThat(LongStream.range(0, 5)
                        .mapToObj(seed -> SeedKind.DENSE.of(seed).toString()))
                .containsExactly("dense-nodes", "dense-service", "dense-shards", "dense-recipes", "dense-hosts");
        assertThat(LongStream.range(-8, 8).mapToObj(SeedKind.HOSTS::of)).containsOnly(SeedKind.HOSTS);
    }
}
