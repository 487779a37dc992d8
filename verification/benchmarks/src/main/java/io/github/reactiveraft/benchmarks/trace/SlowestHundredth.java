package io.github.reactiveraft.benchmarks.trace;

import io.github.reactiveraft.benchmarks.trace.CriticalPaths.Command;
import io.github.reactiveraft.benchmarks.trace.CriticalPaths.Stage;
import io.github.reactiveraft.benchmarks.trace.Mark.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where the slowest hundredth of the commands spent its time, and what else went on meanwhile.
 *
 * @param commands how many could be followed all the way
 */
public record SlowestHundredth(
        int commands, double p50Micros, double p99Micros, List<Delay> delays, List<Activity> activities) {

    private static final List<Kind> ACTIVITIES =
            List.of(Kind.COMPILATION, Kind.GARBAGE_COLLECTION, Kind.FILE_PREPARATION, Kind.HEARTBEAT);
    private static final int HUNDRED = 100;
    private static final double MICRO = 1e3;

    /**
     * One stage of a command's way.
     *
     * @param usualMicros the median of all commands that waited for it
     * @param slowPercent how many of the slowest lost most of their time here
     */
    public record Delay(String stage, double usualMicros, double slowPercent) {}

    /** Other work in any process, and how many commands it overlapped. It is a cause if the slowest have far more. */
    public record Activity(String name, double allPercent, double slowPercent) {}

    /**
     * Finds the slowest commands, and what they waited for.
     *
     * @param traces those of the client and of three members
     * @throws IllegalStateException if they have fewer than 100 commands
     */
    public static SlowestHundredth of(List<List<Mark>> traces) {
        CriticalPaths paths = new CriticalPaths(traces);
        List<Command> all = marks(traces, Kind.CALL).stream()
                .flatMap(call -> paths.of(call).stream())
                .sorted(Comparator.comparingLong(command -> command.call().value()))
                .toList();
        if (all.size() < HUNDRED) {
            throw new IllegalStateException("Only " + all.size() + " commands were traced: measure for longer");
        }
        List<Command> slow = all.subList(all.size() - all.size() / HUNDRED, all.size());
        List<Activity> activities = new ArrayList<>();
        for (Kind kind : ACTIVITIES) {
            List<Mark> marks = marks(traces, kind);
            Predicate<Command> overlaps = command -> marks.stream().anyMatch(command.call()::overlaps);
            activities.add(new Activity(words(kind), percent(all, overlaps), percent(slow, overlaps)));
        }
        return new SlowestHundredth(
                all.size(),
                micros(all.get(all.size() / 2).call().value()),
                micros(slow.get(0).call().value()),
                delays(all, slow),
                activities);
    }

    private static List<Delay> delays(List<Command> all, List<Command> slow) {
        Map<Stage, Long> usual = new EnumMap<>(Stage.class);
        for (Stage stage : Stage.values()) {
            long[] sorted = all.stream()
                    .flatMap(command -> Stream.ofNullable(command.nanos().get(stage)))
                    .mapToLong(Long::longValue)
                    .sorted()
                    .toArray();
            usual.put(stage, sorted.length == 0 ? 0 : sorted[sorted.length / 2]);
        }
        // Commands wait for the leader's sync only if it is slow, so its own median says nothing.
        usual.put(Stage.SYNC_ON_LEADER, usual.getOrDefault(Stage.SYNC_ON_FOLLOWER, 0L));
        Comparator<Map.Entry<Stage, Long>> byExcess =
                Comparator.comparingLong(part -> part.getValue() - usual.getOrDefault(part.getKey(), 0L));
        List<Stage> worst = slow.stream()
                .map(command ->
                        Collections.max(command.nanos().entrySet(), byExcess).getKey())
                .toList();
        return usual.entrySet().stream()
                .map(stage -> new Delay(
                        words(stage.getKey()), micros(stage.getValue()), percent(worst, stage.getKey()::equals)))
                .toList();
    }

    /** Two tables for people. */
    public String text() {
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, "%,d commands, p50 %.0f us, p99 %.0f us%n", commands, p50Micros, p99Micros));
        text.append(
                String.format(Locale.ROOT, "%n%-20s %10s %16s%n", "most time lost in", "usually", "of the slowest"));
        delays.forEach(each -> text.append(String.format(
                Locale.ROOT, "%-20s %7.0f us %14.0f %%%n", each.stage(), each.usualMicros(), each.slowPercent())));
        text.append(String.format(Locale.ROOT, "%n%-20s %10s %16s%n", "meanwhile", "of all", "of the slowest"));
        activities.forEach(each -> text.append(String.format(
                Locale.ROOT, "%-20s %8.2f %% %14.0f %%%n", each.name(), each.allPercent(), each.slowPercent())));
        return text.toString();
    }

    private static List<Mark> marks(List<List<Mark>> traces, Kind kind) {
        return traces.stream()
                .flatMap(List::stream)
                .filter(mark -> mark.kind() == kind)
                .toList();
    }

    private static <T> double percent(List<T> all, Predicate<T> counts) {
        return (double) HUNDRED * all.stream().filter(counts).count() / all.size();
    }

    private static double micros(long nanos) {
        return nanos / MICRO;
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
