package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.PayloadCodec;
import org.junit.jupiter.api.Test;

class CodecErrorTest {

    @Test
    void entryThatCannotBeDecodedIsNamedWithTheCodec() {
        Replicas replicas = new Replicas();
        replicas.noop();

        assertThatThrownBy(() -> replicas.apply(Proposal.command(Bytes.of(new byte[3]))))
                .hasMessageStartingWith("The command codec (commandCodec() of " + Replicas.class.getName()
                        + "$Sum) cannot decode the entry at index 2 of term 1: ");
    }

    @Test
    void valueThatCannotBeEncodedIsRejectedWithTheNameOfTheCodec() {
        NamedCodec<Long> results = NamedCodec.results(new Replicas.Sum());

        assertThatThrownBy(() -> PayloadCodec.OF_MEMBERS.encode(results, 13L))
                .hasMessageStartingWith("Cannot be encoded: ")
                .hasMessageContaining("result codec (resultCodec() of ");
        assertThatThrownBy(() -> PayloadCodec.OF_MEMBERS.encodeDone(results, 13L))
                .hasMessageContaining("result codec");
    }
}
