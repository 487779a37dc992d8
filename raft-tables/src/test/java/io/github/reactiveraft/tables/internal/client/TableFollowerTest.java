package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** It follows the keys up to 9. Each change is in the entry whose index is its number. */
class TableFollowerTest {

    private static final Table<Long, String> NOTES = Table.of("notes", Long.class, String.class);
    private static final String TOPIC = "table/notes";

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup group = new ScriptedGroup();
    private final Sinks.Many<Change<ServiceMessage>> changes =
            Sinks.many().unicast().onBackpressureBuffer();
    private final List<Update<Long, String>> updates = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void startWithOneRow() {
        group.inTurn(BuiltIn.GetHead.class, Mono.just(head("h", 1)));
        group.inTurn(BuiltIn.GetRows.class, page(head("h", 1), 1, false));
        group.nextWatches.add(changes.asFlux());
    }

    @ParameterizedTest
    @CsvSource({"other, 1", "h, 0"})
    void followerBeginsAgainIfALaterPageIsOfARestoredCluster(String history, long number) {
        BuiltIn.Head restored = head(history, number);
        group.inTurn(BuiltIn.GetHead.class, Mono.just(head("h", 1)), Mono.just(restored));
        group.inTurn(
                BuiltIn.GetRows.class, page(head("h", 1), 1, true), page(restored, 2, false), page(restored, 3, false));

        follow();
        time.advanceTimeBy(Calls.PAUSE);

        assertThat(heard).containsExactly("RESET", "1", "RESET", "3", "SYNCED.");
    }

    @Test
    void followerIsInSyncWhenItHasPassedTheChangesOfOtherKeysBeforeItsLastPage() {
        group.inTurn(BuiltIn.GetRows.class, page(head("h", 1), 1, true), page(head("h", 3), 2, false));
        follow();

        emit(put(2, 50));
        assertThat(heard).containsExactly("RESET", "1", "2");
        assertThat(group.watches).hasSize(1);

        emit(put(3, 51));
        assertThat(heard).containsExactly("RESET", "1", "2", "SYNCED.");
        assertThat(group.watches).hasSize(2);
    }

    @Test
    void followerLeavesOutOnlyTheChangesThatTheirPagesHad() {
        group.inTurn(BuiltIn.GetRows.class, page(head("h", 1), 1, true), page(head("h", 3), 2, false));
        follow();

        emit(put(2, 2));
        emit(put(3, 1));

        assertThat(heard).containsExactly("RESET", "1", "2", "1", "SYNCED.");
    }

    @Test
    void followerIsInSyncAtOnceIfOnlyOtherKeysHaveChangedWhileItWaitedForItsLastPage() {
        Sinks.Empty<Void> answered = Sinks.empty();
        group.inTurn(
                BuiltIn.GetRows.class,
                page(head("h", 1), 1, true),
                answered.asMono().then(page(head("h", 3), 2, false)));
        follow();
        emit(put(2, 50));
        emit(put(3, 51));

        answered.emitEmpty(FAIL_FAST);

        assertThat(heard).containsExactly("RESET", "1", "2", "SYNCED.");
    }

    @Test
    void transactionEndsAlsoIfItsLastChangeIsOfAnotherKey() {
        follow();

        emit(new Change<>(2, put(2, 5).value(), new WatchPosition(2, 1, 3, 0, 0)));
        emit(new Change<>(2, put(3, 50).value(), new WatchPosition(2, 2, 3, 0, 0)));
        assertThat(heard).containsExactly("RESET", "1", "SYNCED.");

        emit(new Change<>(2, put(4, 51).value(), new WatchPosition(2, 3, 3, 0, 0)));
        assertThat(heard).containsExactly("RESET", "1", "SYNCED.", "5.");
    }

    @Test
    void followerWatchesTheWholeTopicIfTheMembersKnowNoRanges() {
        group.inTurn(BuiltIn.GetHead.class, Mono.just(new BuiltIn.Head("h", 1, 1, 1, false)));
        follow();

        emit(put(2, 50));
        emit(put(3, 5));

        assertThat(heard).containsExactly("RESET", "1", "SYNCED.", "5.");
        assertThat(group.watches).containsExactly(Map.entry(TOPIC, 2L));
    }

    static Stream<Arguments> failuresOfTheWatch() {
        return Stream.of(
                arguments(new RaftException.Compacted("is gone", 3), "6."),
                arguments(new RaftException.ForeignPosition("is of another log"), "6."),
                arguments(new RaftException.Closed("is closed"), "Closed"));
    }

    @ParameterizedTest
    @MethodSource("failuresOfTheWatch")
    void followerKeepsItsRowsIfOnlyTheWatchOfItsRangeCannotContinue(RaftException failure, String last) {
        group.nextWatches.addAll(List.of(Flux.error(failure), Flux.just(put(3, 6))));
        follow();
        group.inTurn(BuiltIn.GetHead.class, Mono.just(head("h", 3)));

        emit(put(2, 5));
        time.advanceTimeBy(Calls.PAUSE);

        assertThat(heard).containsExactly("RESET", "1", "SYNCED.", "5.", last);
    }

    @Test
    void markerHasNeitherKeyNorValue() {
        follow();

        assertThatIllegalStateException().isThrownBy(updates.get(0)::key);
        assertThatIllegalStateException().isThrownBy(updates.get(0)::value);
        assertThat(updates.get(1).value()).isEqualTo("text");
    }

    /** It hears keys, markers and the kind of a failure. A full stop ends a transaction. */
    private void follow() {
        ServiceClient.of(group, time)
                .follow(NOTES, Range.all().upTo(9L))
                .doOnNext(updates::add)
                .map(update -> (update.kind() == Update.Kind.PUT
                                ? update.key().toString()
                                : update.kind().name())
                        + (update.endsTransaction() ? "." : ""))
                .subscribe(heard::add, failure -> heard.add(failure.getClass().getSimpleName()));
    }

    private void emit(Change<ServiceMessage> change) {
        changes.emitNext(change, FAIL_FAST);
    }

    private static Change<ServiceMessage> put(long number, long key) {
        return new Change<>(
                number, Changes.put(TOPIC, number, Json.utf8("" + key), null, new byte[][] {Json.utf8("\"text\"")}));
    }

    private static BuiltIn.Head head(String history, long number) {
        return new BuiltIn.Head(history, number, number, number, true);
    }

    private static Mono<ServiceMessage> page(BuiltIn.Head head, long key, boolean hasMore) {
        JsonType keys = TypeMapper.of(Long.class);
        Optional<byte[]> next = hasMore ? Optional.of(new KeyType(keys).encode(key + 1)) : Optional.empty();
        return Mono.just(Outcomes.result(TypeMapper.of(BuiltIn.Rows.class, keys, TypeMapper.of(String.class))
                .encode(new BuiltIn.Rows<>(head, List.of(new Row<>(key, "text")), next), Scope.LENIENT)));
    }
}
