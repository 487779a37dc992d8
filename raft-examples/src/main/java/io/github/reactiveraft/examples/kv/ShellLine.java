package io.github.reactiveraft.examples.kv;

import io.github.reactiveraft.examples.kv.KvCommand.CompareAndSet;
import io.github.reactiveraft.examples.kv.KvCommand.Delete;
import io.github.reactiveraft.examples.kv.KvCommand.Put;
import io.github.reactiveraft.examples.kv.KvQuery.Get;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A line that a user typed. */
sealed interface ShellLine {

    /** All lines, as shown in messages; {@code -} stands for an absent key. */
    String USAGE = "put KEY VALUE [TTL_SECONDS] | cas KEY EXPECTED|- NEW [TTL_SECONDS] | get KEY | list [PREFIX]"
            + " | delete KEY | watch [PREFIX] | quit";

    record Submit(KvCommand command) implements ShellLine {}

    record Read(KvQuery query) implements ShellLine {}

    record Watch(String prefix) implements ShellLine {}

    record Quit() implements ShellLine {}

    /**
     * Parses a line of words separated by blanks.
     *
     * @throws IllegalArgumentException with the correct form
     */
    static ShellLine parse(String text) {
        List<String> words = List.of(text.strip().split("\\s+", -1));
        int count = words.size();
        switch (words.get(0)) {
            case "put" -> {
                require(count == 3 || count == 4);
                return new Submit(new Put(words.get(1), words.get(2), timeToLive(words, 3)));
            }
            case "cas" -> {
                require(count == 4 || count == 5);
                Optional<String> expected = Optional.of(words.get(2)).filter(word -> !word.equals("-"));
                return new Submit(new CompareAndSet(words.get(1), expected, words.get(3), timeToLive(words, 4)));
            }
            case "get" -> {
                require(count == 2);
                return new Read(new Get(words.get(1)));
            }
            case "list" -> {
                require(count <= 2);
                return new Read(new KvQuery.List(count == 2 ? words.get(1) : "", ""));
            }
            case "delete" -> {
                require(count == 2);
                return new Submit(new Delete(words.get(1)));
            }
            case "watch" -> {
                require(count <= 2);
                return new Watch(count == 2 ? words.get(1) : "");
            }
            case "quit" -> {
                require(count == 1);
                return new Quit();
            }
            default -> throw usage();
        }
    }

    private static Optional<Duration> timeToLive(List<String> words, int at) {
        if (words.size() == at) {
            return Optional.empty();
        }
        String seconds = words.get(at);
        if (!seconds.matches("[0-9]{1,10}")) {
            throw new IllegalArgumentException("TTL_SECONDS takes a whole number, as in 60, but is " + seconds);
        }
        return Optional.of(Duration.ofSeconds(Long.parseLong(seconds)));
    }

    private static void require(boolean isRightCount) {
        if (!isRightCount) {
            throw usage();
        }
    }

    private static IllegalArgumentException usage() {
        return new IllegalArgumentException("Write " + USAGE);
    }
}
