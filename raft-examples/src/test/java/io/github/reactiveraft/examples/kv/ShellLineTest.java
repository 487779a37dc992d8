package io.github.reactiveraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.examples.kv.KvCommand.CompareAndSet;
import io.github.reactiveraft.examples.kv.KvCommand.Delete;
import io.github.reactiveraft.examples.kv.KvQuery.Get;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellLineTest {

    @Test
    void commandsAreForTheLeader() {
        assertThat(ShellLine.parse("put a 1")).isEqualTo(new ShellLine.Submit(Replica.put("a", "1")));
        assertThat(ShellLine.parse("  put\ta 1  60 "))
                .isEqualTo(new ShellLine.Submit(Replica.put("a", "1", Duration.ofMinutes(1))));
        assertThat(ShellLine.parse("cas a 1 2"))
                .isEqualTo(new ShellLine.Submit(new CompareAndSet("a", Optional.of("1"), "2", Optional.empty())));
        assertThat(ShellLine.parse("cas a - 2 5"))
                .isEqualTo(new ShellLine.Submit(
                        new CompareAndSet("a", Optional.empty(), "2", Optional.of(Duration.ofSeconds(5)))));
        assertThat(ShellLine.parse("delete a")).isEqualTo(new ShellLine.Submit(new Delete("a")));
    }

    @Test
    void queriesAreForWhoeverIsAsked() {
        assertThat(ShellLine.parse("get a")).isEqualTo(new ShellLine.Read(new Get("a")));
        assertThat(ShellLine.parse("list a/")).isEqualTo(new ShellLine.Read(new KvQuery.List("a/", "")));
        assertThat(ShellLine.parse("list")).isEqualTo(new ShellLine.Read(new KvQuery.List("", "")));
        assertThat(ShellLine.parse("watch a/")).isEqualTo(new ShellLine.Watch("a/"));
        assertThat(ShellLine.parse("watch")).isEqualTo(new ShellLine.Watch(""));
        assertThat(ShellLine.parse("quit")).isEqualTo(new ShellLine.Quit());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "PUT a 1",
                "put a",
                "put a 1 2 3",
                "cas a 1",
                "get",
                "get a b",
                "list a b",
                "delete",
                "quit now"
            })
    void whatIsNoLineIsToldWhatOneIs(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShellLine.parse(text))
                .withMessageStartingWith("Write put KEY VALUE [TTL_SECONDS] | ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put a 1 soon", "put a 1 -1", "put a 1 0", "put a 1 1.5", "cas a 1 2 99999999999"})
    void timeToLiveIsToldWhatItTakes(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShellLine.parse(text))
                .withMessageContaining(" takes ");
    }
}
