package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The events that a worker gets at a time fit the limit for results, unless a single one is larger. */
class EventPageSizeTest extends MachineFixture {

    private static final int LIMIT = 4_000;

    @BeforeEach
    void limitResults() {
        member.executions().forEach(execution -> ((RoomCheck) execution).limitResults(LIMIT));
    }

    private void emit(int count, String to) {
        run(tx -> IntStream.range(0, count).forEach(n -> tx.emit(new Mail(to))));
    }

    @ParameterizedTest
    @ValueSource(chars = {'x', '"', '\\', '\n', '\u20ac'})
    void claimFitsWhateverItsEventsHaveToEscape(char letter) {
        emit(20, String.valueOf(letter).repeat(200));

        String outcome =
                member.apply(Signature.message(new BuiltIn.Claim("mailer"))).json();

        assertThat(Json.utf8(outcome).length).isBetween(LIMIT / 4, LIMIT);
    }

    @Test
    void eventThatIsLargerThanTheLimitIsClaimedAlone() {
        emit(2, "x".repeat(LIMIT));

        assertThat(member.submit(new BuiltIn.Claim("mailer")).events()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "3000, false"})
    void eventThatIsFetchedAgainLeavesRoomForLaterOnesOnlyWithinItsShare(int length, boolean hasRoom) {
        emit(1, "x".repeat(length));
        emit(1, "ann");
        long lease = member.submit(new BuiltIn.Claim("mailer")).lease();

        LeaderExecution.Batch draft = member.begin(false);
        ByteBuffer answer =
                draft.query(bytesOf(Signature.message(new BuiltIn.GetWaiting("mailer", lease, 1, 9, List.of(1L)))));
        draft.close();

        String page = member.machine.commandCodec().decode(answer).json();
        assertThat(page).contains("x".repeat(length), "\"hasMore\":" + !hasRoom);
        assertThat(page.contains("ann")).isEqualTo(hasRoom);
    }
}
