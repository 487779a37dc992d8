package io.github.reactiveraft.benchmarks.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WordsTest {

    @Test
    void aLoadTravelsAsALine() {
        LoadSpec load = LoadSpec.closed(true, 256, 64)
                .after(Duration.ofSeconds(2))
                .lasting(Duration.ofSeconds(8))
                .withRate(1_000)
                .withPause(Duration.ofMillis(1));

        assertThat(LoadSpec.of(Words.parse(load.words("load").line()))).isEqualTo(load);
    }

    @Test
    void argumentsArePairs() {
        Words arguments = Words.arguments("addresses=a:1,b:2", "election=150");

        assertThat(arguments.list("addresses")).containsExactly("a:1", "b:2");
        assertThat(arguments.number("election")).isEqualTo(150);
        assertThatIllegalArgumentException().isThrownBy(() -> arguments.text("other"));
        assertThatIllegalArgumentException().isThrownBy(() -> Words.arguments("word"));
    }

    @Test
    void questionsAreAnsweredLineByLineAndFailuresToo() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Dialogue dialogue = new Dialogue(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))
                .on("sum", words -> Words.of("sum").with("is", words.number("a") + words.number("b")))
                .on("fail", words -> {
                    throw new IllegalStateException("no\nway");
                });

        dialogue.run(new BufferedReader(new StringReader("sum a=1 b=2\nfail\nwhat\n")));

        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("""
                        sum is=3
                        error java.lang.IllegalStateException: no way
                        error No such question: what
                        """);
    }
}
