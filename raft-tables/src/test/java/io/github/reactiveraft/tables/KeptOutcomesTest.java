package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Idempotency keys with aliases, shared keys and the ids of deliveries, while they are copied, thinned out or expire.
 */
class KeptOutcomesTest extends MachineFixture {

    record Unknown() implements Command<Long> {}

    private static final KeyOptions NONE = KeyOptions.NONE;

    private String send(String key, KeyOptions options) {
        return member.apply(keyed(key, options, RUN)).json();
    }

    @ParameterizedTest
    @CsvSource({"100000, 100000, true", "100, 100000, false", "100000, 0, false"})
    void outcomeUnderAnAliasIsCopiedToTheKeyOnlyIfThereIsRoom(long quota, long heap, boolean isCopied) {
        String first = send("alias", NONE);
        setQuota(quota);
        limitHeap(heap);

        assertThat(send("key", NONE.withAlias("alias"))).isEqualTo(first);

        setQuota(100_000);
        limitHeap(100_000);
        assertThat(send("key", NONE).equals(first)).isEqualTo(isCopied);
    }

    @Test
    void repetitionThatBringsASharedKeyTakesIt() {
        String first = send("ann", NONE);

        assertThat(send("ann", NONE.withSharedKey("shared"))).isEqualTo(first);
        assertThat(send("bob", NONE.withSharedKey("shared"))).contains("KeyReused");
    }

    @Test
    void aliasThatEqualsTheKeyDoesNotReplaceTheOutcome() {
        String first = send("key", NONE.withAlias("key"));

        assertThat(send("key", NONE)).isEqualTo(first);
    }

    @Test
    void unknownCommandUnderAUsedKeyIsRefused() {
        KeyOptions shared = NONE.withSharedKey("shared");
        send("key", shared);

        assertThat(List.of(NONE, shared))
                .allSatisfy(options -> assertThat(member.apply(keyed("key", options, new Unknown()))
                                .json())
                        .contains("KeyReused"));
    }

    @Test
    void failureOfAValidatorIsNotTheOutcomeOfAnotherCommand() {
        member = Member.of(
                base().validate(Run.class, run -> assertThat(run.number()).isPositive())
                        .build());
        switchOn(2);

        assertThat(send("key", NONE)).contains("failed");
        assertThat(member.apply(keyed("key", NONE, new Run(1))).json()).contains("KeyReused");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aliasThatOutlastsItsKeyCountsAsNew(boolean isKeyAnAliasByThen) {
        // Keys of the same age expire in the order of their hashes.
        KeyType texts = new KeyType(TypeMapper.of(String.class));
        List<String> keys = Stream.of("a", "b", "c")
                .sorted(Comparator.comparing(key -> Hashes.sha256(texts.encode(key)), KeyRange.ORDER))
                .toList();
        send(keys.get(0), NONE.withAlias(keys.get(2)));
        send(keys.get(1), NONE);
        member.skip(Duration.ofDays(2));

        step(isKeyAnAliasByThen ? keyed("next", NONE.withAlias(keys.get(0)), RUN) : Signature.message(RUN));
        long index = member.placeAfter(0).index();

        assertThat(step(keyed(keys.get(2), NONE, RUN))).isEqualTo("{\"result\":" + index + "}");
    }

    @Test
    void idThatWasPassedBeforeTheThirdVersionIsRejectedUnlessItIsLate() {
        switchOn(2);
        send(foreignId(101), NONE);
        switchOn(member.machine.commandVersion());

        assertThat(send(foreignId(1), NONE)).contains("long ago");
        assertThat(send(foreignId(1), NONE.asLate())).contains("result");
        assertThat(send(foreignId(2), NONE)).contains("result");
    }

    private void refuseAtLength(Stream<String> ids) {
        code = tx -> {
            throw new Refusal("x".repeat(250_000));
        };
        ids.forEach(id -> send(id, NONE));
        code = tx -> {};
    }

    @Test
    void idWhoseOutcomeWasThinnedOutIsRejectedAfterItIsUnpinned() {
        refuseAtLength(IntStream.rangeClosed(1, 17).mapToObj(MachineFixture::foreignId));
        send(foreignId(200), NONE);
        member.advance(Duration.ofDays(2));

        // Each delivery unpins a portion of the keys.
        IntStream.range(17, 21).forEach(number -> send(foreignId(BuiltIn.DELIVERY_WINDOW + number), NONE));

        assertThat(send(foreignId(17), NONE)).contains("no longer kept");
    }

    @Test
    void outcomesOfOwnEventsAreNotThinnedOut() {
        nameCluster();
        run(tx -> IntStream.range(0, 200).forEach(n -> tx.emit(new Mail("a"))));
        long lease = member.submit(new BuiltIn.Claim("mailer")).lease();
        List<String> ids = member.read(new BuiltIn.GetWaiting("mailer", lease, 0, 200, List.of())).events().stream()
                .map(MachineFixture::idOf)
                .toList();
        refuseAtLength(ids.stream().limit(17));

        send(ids.get(199), NONE);
        member.advance(Duration.ofDays(2));

        assertThat(send(ids.get(16), NONE)).startsWith("{\"refused\"");
    }
}
