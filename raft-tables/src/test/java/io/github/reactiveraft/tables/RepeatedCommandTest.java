package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import org.junit.jupiter.api.Test;

/** What tells a repetition from another command under the same idempotency key. */
class RepeatedCommandTest extends MachineFixture {

    private String send(String json) {
        return member.apply(new KeyedCommand("key", Json.utf8(json)).message()).json();
    }

    private static String jsonOf(int number) {
        return Signature.message(new Run(number)).json();
    }

    @Test
    void sameValueInAnotherTextIsARepetition() {
        String first = send(jsonOf(1).replace(":1", ": 1"));

        assertThat(first).contains("result");
        assertThat(send(jsonOf(1))).isEqualTo(first);
        assertThat(send(jsonOf(2))).contains("KeyReused");
    }

    @Test
    void commandWhoseValidatorHasFailedIsKnownByItsText() {
        member = Member.of(
                base().validate(Run.class, run -> assertThat(run.number()).isPositive())
                        .build());
        String first = send(jsonOf(0));

        assertThat(first).contains("failed");
        assertThat(send(jsonOf(0))).isEqualTo(first);
        assertThat(send(jsonOf(1))).contains("KeyReused");
    }
}
