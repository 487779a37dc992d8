package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.internal.DataCheck;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Before its first schema, a service tells its own log from that of another state machine by the commands. */
class ForeignLogTest extends MachineFixture {

    @ParameterizedTest
    @CsvSource({"Run, false", "raft-Tick, false", "raft-Start, true", "Deposit, true"})
    void onlyACommandThatTheServiceWouldNotHaveWrittenIsForeign(String name, boolean isForeign) {
        Member blank = Member.blank(base().build());

        blank.apply(ServiceMessage.of("{\"" + name + "\":{}}"));

        assertThat(DataCheck.of(blank.machine.leaderExecution().orElseThrow())
                        .foreignData()
                        .isPresent())
                .isEqualTo(isForeign);
    }
}
