package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch may be executed upon the writes of earlier ones that are not applied yet. */
class RunAheadTest {

    record Append(String text) implements Command<Integer> {}

    private static final Table<Integer, String> TEXTS = Table.of("texts", Integer.class, String.class);
    private static final Table<Integer, String> ADDED = Table.of("added", Integer.class, String.class);

    private final Member member = Member.of(service().build());

    private static ServiceBuilder service() {
        return Service.named("texts")
                .table(TEXTS)
                .command(
                        Append.class,
                        (append, tx) -> tx.put(TEXTS, 0, tx.get(TEXTS, 0).orElse("") + append.text())
                                .length())
                .validate(Append.class, append -> {
                    if (append.text().isEmpty()) {
                        throw new IllegalArgumentException("There is nothing to append");
                    }
                });
    }

    @ParameterizedTest(name = "on disk: {0}")
    @ValueSource(booleans = {false, true})
    void newBatchAssumesTheWritesThatTheStateLacks(boolean isOnDisk) {
        long first = member.placeAfter(0).index();
        List<ServiceMessage> inFlight = member.execute(append("a"), append("b"));
        member.install(inFlight.get(0));

        LeaderExecution.Batch batch = member.begin(isOnDisk);
        assertThat(batch.assume(List.of(bytes(inFlight.get(0))), member.term, first))
                .isTrue();
        assertThat(batch.assume(List.of(bytes(inFlight.get(1))), member.term, first + 1))
                .isTrue();
        ByteBuffer third = batch.execute(bytes(append("c")), member.placeAfter(1));

        assertThat(batch.mayRunAhead()).isTrue();
        assertThat(member.rows(TEXTS)).contains("'a'");
        member.install(inFlight.get(1));
        member.install(member.machine.commandCodec().decode(third));
        assertThat(member.rows(TEXTS)).contains("'abc'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"Append\":{\"text\":\"\"}}", "{\"Append\":{\"text\":1}}", "{\"Unknown\":{}}", "{"})
    void rejectedCommandLeavesNoTraceInItsBatch(String invalid) {
        LeaderExecution.Batch batch = member.begin(false);

        ByteBuffer first = batch.execute(bytes(append("a")), member.placeAfter(0));
        assertThatThrownBy(() -> batch.execute(bytes(ServiceMessage.of(invalid)), member.placeAfter(1)))
                .isInstanceOf(RaftException.Rejected.class);
        ByteBuffer second = batch.execute(bytes(append("b")), member.placeAfter(1));

        member.install(member.machine.commandCodec().decode(first));
        member.install(member.machine.commandCodec().decode(second));
        assertThat(member.rows(TEXTS)).contains("'ab'");
    }

    @Test
    void writesUponSkippedOnesAreNotAssumed() {
        List<ServiceMessage> inFlight = member.execute(append("a"), append("b"));
        member.skipIndex();

        assertThat(member.begin(false)
                        .assume(
                                List.of(bytes(inFlight.get(1))),
                                member.term,
                                member.placeAfter(0).index()))
                .isFalse();
    }

    @Test
    void nothingRunsAheadOfAChangeOfTheSchema() {
        Member next = member.restartedAs(service().table(ADDED).build());
        LeaderExecution.Batch batch = next.begin(false);

        batch.execute(bytes(next.machine.upgradeCommand().orElseThrow()), next.placeAfter(0));

        assertThat(batch.mayRunAhead()).isFalse();
    }

    @Test
    void assumedWritesCountAgainstTheMemoryBudget() {
        ServiceMessage large = member.execute(append("x".repeat(200_000))).get(0);
        List<Long> wanted = new ArrayList<>();
        member.executions()
                .forEach(execution -> execution.drawOn(new HeapBudget() {
                    @Override
                    public boolean tryHold(long batchBytes) {
                        wanted.add(batchBytes);
                        return false;
                    }
                }));

        boolean isAssumed = member.begin(false)
                .assume(List.of(bytes(large)), member.term, member.placeAfter(0).index());

        assertThat(isAssumed).isFalse();
        assertThat(wanted).singleElement().matches(bytes -> bytes > 200_000);
    }

    private static ServiceMessage append(String text) {
        return Signature.message(new Append(text));
    }

    private ByteBuffer bytes(ServiceMessage message) {
        return ByteBuffer.wrap(member.machine.commandCodec().encode(message));
    }
}
