package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** One run of the {@code raft} command in this process. */
record Run(int exitCode, ByteArrayOutputStream output, String err) {

    static Run of(Map<String, String> environment, byte[] input, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StringWriter err = new StringWriter();
        int exitCode = new RaftApp(environment, new ByteArrayInputStream(input), out)
                .execute(new PrintWriter(err, true), arguments);
        return new Run(exitCode, out, err.toString());
    }

    String out() {
        return output.toString(StandardCharsets.UTF_8);
    }

    String done() {
        assertThat(exitCode).as("%s", this).isZero();
        return out();
    }

    String failed(int expected) {
        assertThat(exitCode).as("%s", this).isEqualTo(expected);
        return err;
    }
}
