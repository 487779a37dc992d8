package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** Imports cards into a {@link Bank} batch by batch, and repeats each batch until it has an answer. */
final class BankImport {

    record Card(int number) {}

    static final Table<Integer, Card> CARDS = Table.of("cards", Integer.class, Card.class);

    private static final int BATCH_ROWS = 10;
    private static final int BATCH_COUNT = 20;

    private int nextBatch;

    /** Completes when all batches are in. The last card of each has the number of the one before it. */
    Mono<Void> run(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, Mono<?> pause) {
        return pause.then(Mono.defer(() -> nextBatch == BATCH_COUNT ? Mono.empty() : client.submit(batch())))
                .map(outcome -> (Import.Answer) Objects.requireNonNull(
                        Outcomes.open(outcome, Signature.of(Import.class).result())))
                .doOnNext(this::check)
                .onErrorComplete(
                        failure -> failure instanceof RaftException && !(failure instanceof RaftException.Rejected))
                .repeat(() -> nextBatch < BATCH_COUNT)
                .then();
    }

    private ServiceMessage batch() {
        List<Import.Row> rows = IntStream.range(nextBatch * BATCH_ROWS, (nextBatch + 1) * BATCH_ROWS)
                .mapToObj(id -> new Import.Row(
                        String.valueOf(id), "{\"number\":" + (isDuplicate(id) ? id - 1 : id) + "}", Optional.empty()))
                .toList();
        return Signature.message(new Import(CARDS.name(), rows, false, false, Optional.empty()));
    }

    private static boolean isDuplicate(int id) {
        return id % BATCH_ROWS == BATCH_ROWS - 1;
    }

    private void check(Import.Answer answer) {
        List<Import.Verdict> verdicts =
                answer.rows().stream().map(Import.Result::verdict).toList();
        assertThat(verdicts).hasSize(BATCH_ROWS).endsWith(Import.Verdict.BAD);
        assertThat(Set.copyOf(verdicts.subList(0, BATCH_ROWS - 1)))
                .as("a batch is written whole or not at all")
                .isIn(Set.of(Import.Verdict.INSERTED), Set.of(Import.Verdict.UNCHANGED));
        nextBatch++;
    }

    /** A follower gets exactly the good cards. */
    void check(ServiceClient bank) {
        Map<Integer, Card> copy = new TreeMap<>();
        bank.follow(CARDS, Range.all())
                .doOnNext(update -> update.applyTo(copy))
                .takeUntil(update -> update.position().isPresent())
                .blockLast();
        assertThat(copy.keySet())
                .containsExactlyElementsOf(IntStream.range(0, BATCH_ROWS * BATCH_COUNT)
                        .filter(id -> !isDuplicate(id))
                        .boxed()
                        .toList());
    }
}
