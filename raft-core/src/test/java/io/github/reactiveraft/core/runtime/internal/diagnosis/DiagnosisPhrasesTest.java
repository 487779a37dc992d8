package io.github.reactiveraft.core.runtime.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class DiagnosisPhrasesTest {

    @Test
    void messageIsTheReasonWithoutTheSystemCall() {
        Throwable refused = new ConnectException("finishConnect(..) failed with error(-111): Connection refused");

        assertThat(DiagnosisPhrases.message(new IOException("n2", refused))).isEqualTo("Connection refused");
    }
}
