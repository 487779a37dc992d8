package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.internal.ServiceBytes;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** A member stops at a log or a snapshot that it does not understand, instead of going on with a wrong state. */
class ForeignBytesTest extends MachineFixture {

    private static final byte[] END = frame('E', new byte[0]);
    private static final byte[] TABLE = frame('T', Json.utf8("rows"));

    /** The format, two indexes, the term and the time come before it. */
    private static final int FIRST_WRITE_AT = 1 + 4 * Long.BYTES;

    @ParameterizedTest
    @ValueSource(strings = {"", "increment"})
    void logOfAnotherStateMachineIsRefused(String command) {
        member.log.clear();
        Member empty = member.replayedBy(base().build());

        assertThatThrownBy(() -> empty.install(new JsonMessage(Json.utf8(command))))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("not that of a service");
    }

    @Test
    void loggedCommandThatBeginsWithASpaceIsNotTakenForThatOfAnotherStateMachine() {
        member = Member.replaying(base().build());
        code = tx -> tx.put(ROWS, 1, "a");

        member.send(" " + Signature.message(RUN).json());

        assertThat(member.rows(ROWS)).isEqualTo("[{'key':1,'value':'a'}]");
    }

    @Test
    void writeOfAnUnknownKindIsNotSkipped() {
        code = tx -> tx.put(ROWS, 1, "a");
        ByteBuffer writes = execute(member.begin(false), RUN).put(FIRST_WRITE_AT, (byte) '?');

        assertThatThrownBy(() -> install(writes))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("unknown kind 63");
    }

    static Stream<Arguments> malformedFrames() {
        return Stream.of(
                Arguments.of("a frame after the end", Json.concat(END, END)),
                Arguments.of("an empty frame", Json.concat(number(0), END)),
                Arguments.of("a negative length", number(-1)),
                Arguments.of("a huge length", number(Integer.MAX_VALUE)),
                Arguments.of("a second header", Json.concat(frame('H', Json.utf8("{}")), END)),
                Arguments.of("an unknown kind", Json.concat(frame('?', new byte[0]), END)),
                Arguments.of("a row without a table", Json.concat(row(0), END)),
                Arguments.of("a short row", Json.concat(TABLE, frame('R', new byte[11]), END)),
                Arguments.of("a key of a negative length", Json.concat(TABLE, row(-1), END)),
                Arguments.of("a key beyond its row", Json.concat(TABLE, row(1), END)),
                Arguments.of("an unknown table", Json.concat(frame('T', Json.utf8("unknown")), row(0), END)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("malformedFrames")
    void malformedSnapshotIsRefused(String what, byte[] afterTheHeader) {
        byte[] empty = member.snapshot();
        byte[] header = Arrays.copyOf(empty, empty.length - END.length);

        assertThatThrownBy(() -> restore(Json.concat(header, afterTheHeader)))
                .as(what)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("malformed or incomplete");
    }

    @Test
    void snapshotWithoutAHeaderIsRefused() {
        assertThatThrownBy(() -> restore(Json.concat(number(ServiceBytes.STATE), END)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("malformed or incomplete");
    }

    private void restore(byte[] snapshot) {
        base().build().machine().restore(Flux.just(ByteBuffer.wrap(snapshot))).block();
    }

    private static byte[] row(int keyLength) {
        return frame('R', Json.concat(new byte[Long.BYTES], number(keyLength)));
    }

    private static byte[] frame(char kind, byte[] payload) {
        return Json.concat(number(1 + payload.length), new byte[] {(byte) kind}, payload);
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
