package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ShardBackupTest {

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup first = heldFrom10To20();
    private final ScriptedGroup second = heldFrom10To20();
    private final List<Integer> saved = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"9, false", "10, true", "19, true", "20, false"})
    void backupsAreOfOneMomentOnlyIfEachIsWithinItsHold(long savedAt, boolean isOfOneMoment) {
        assertThat(attempt(savedAt)).isCompletedWithValue(isOfOneMoment);
        assertThat(saved).containsExactly(0, 1);
    }

    @Test
    void busyShardEndsTheHoldOfTheOthersAtOnceAndNothingIsSaved() {
        second.inTurn(BuiltIn.Hold.class, Mono.just(Outcomes.BUSY));

        CompletableFuture<Boolean> isOfOneMoment = attempt(15);

        assertThat(first.received(BuiltIn.Release.class)).containsExactly(new BuiltIn.Release(10));
        assertThat(second.received(BuiltIn.Release.class)).isEmpty();
        assertThat(isOfOneMoment).isNotDone();
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(isOfOneMoment).isCompletedWithValue(false);
        assertThat(saved).isEmpty();
    }

    private CompletableFuture<Boolean> attempt(long secondSavedAt) {
        return ShardBackup.attempt(
                        List.of(first, second),
                        shard -> Mono.just(shard == 0 ? 15 : secondSavedAt).doFirst(() -> saved.add(shard)),
                        true,
                        time)
                .toFuture();
    }

    private static ScriptedGroup heldFrom10To20() {
        ScriptedGroup group = new ScriptedGroup();
        group.inTurn(BuiltIn.GetCaptured.class, Mono.just(0L));
        group.inTurn(BuiltIn.Hold.class, Mono.just(10L));
        group.inTurn(BuiltIn.Release.class, Mono.just(20L));
        return group;
    }
}
