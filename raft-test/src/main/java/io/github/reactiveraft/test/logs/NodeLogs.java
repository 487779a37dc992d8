package io.github.reactiveraft.test.logs;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * The last lines that the nodes of one simulation logged. They do not get into the log of the tests: healthy nodes have
 * much to say about elections and connections while a test breaks things. That takes Logback; with anything else all
 * lines are logged.
 */
public final class NodeLogs {

    private static final int MOST_LINES = 8;

    private final SortedMap<String, Deque<String>> lines = new TreeMap<>();
    private final Quiet quiet;

    /** Keeps lines of the nodes from the log while it is on. */
    interface Quiet {
        void on();

        void off();
    }

    private record Loud() implements Quiet {
        @Override
        public void on() {}

        @Override
        public void off() {}
    }

    /** @param line what the beginning of a line is to be: who logs it, and when */
    public NodeLogs(Supplier<Author> line) {
        this(line, isThread(Thread.currentThread()));
    }

    /** Keeps the lines of all threads for which the condition is true. */
    public NodeLogs(Supplier<Author> line, BooleanSupplier isOwnThread) {
        ILoggerFactory loggers = LoggerFactory.getILoggerFactory();
        quiet = loggers.getClass().getName().equals("ch.qos.logback.classic.LoggerContext")
                ? new LogbackSilencer(loggers, isOwnThread, text -> add(line.get(), text))
                : new Loud();
    }

    private static BooleanSupplier isThread(Thread own) {
        return () -> Thread.currentThread().equals(own);
    }

    /** Who logs something, and at which time. */
    public record Author(String node, String time) {}

    private void add(Author author, String text) {
        Deque<String> last = lines.computeIfAbsent(author.node(), node -> new ArrayDeque<>());
        if (last.size() == MOST_LINES) {
            last.remove();
        }
        last.add(author.time() + " " + text);
    }

    /** What this thread's nodes log from now on is kept here only. */
    public void begin() {
        quiet.on();
    }

    /** This thread logs as usual again. */
    public void end() {
        quiet.off();
    }

    /** Runs code that is no step of a simulation, between {@link #begin} and {@link #end}. */
    public <T> T quietly(Supplier<T> work) {
        begin();
        try {
            return work.get();
        } finally {
            end();
        }
    }

    /** The last lines of each node, each on a line of its own; empty if there are none. */
    public String told() {
        StringBuilder text = new StringBuilder();
        lines.forEach((node, last) -> {
            text.append("\n").append(node).append(" logged last:");
            last.forEach(line -> text.append("\n  ").append(line));
        });
        return text.toString();
    }
}
