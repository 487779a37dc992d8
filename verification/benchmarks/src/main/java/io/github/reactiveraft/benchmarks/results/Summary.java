package io.github.reactiveraft.benchmarks.results;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** The medians of all samples of each system and place. Disturbed samples count only if there are no others. */
final class Summary {

    /** All samples, in the order of their rounds. */
    private final Map<Cell, List<Sample>> rounds;

    private final Map<Cell, List<Sample>> samples;

    /**
     * The conditions of a measurement, without the system.
     *
     * @param mode as in {@link Sample}
     * @param payload as in {@link Sample}
     * @param concurrency as in {@link Sample}
     */
    record Place(String mode, int payload, int concurrency) {

        static Place of(Sample sample) {
            return new Place(sample.mode(), sample.payload(), sample.concurrency());
        }

        /** The name in tables and charts. */
        public String label() {
            return mode.equals("durable") ? bytes() + " ×" + concurrency : mode + " " + bytes() + " ×" + concurrency;
        }

        private String bytes() {
            return payload >= 1024 && payload % 1024 == 0 ? payload / 1024 + " KiB" : payload + " B";
        }
    }

    private record Cell(String system, Place place) {}

    /** @param all the samples, in the order in which to show their systems and places */
    public Summary(List<Sample> all) {
        this.rounds = all.stream()
                .collect(Collectors.groupingBy(
                        sample -> new Cell(sample.system(), Place.of(sample)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        this.samples = new LinkedHashMap<>(rounds);
        samples.replaceAll((cell, each) -> best(each));
    }

    private static List<Sample> best(List<Sample> samples) {
        List<Sample> calm =
                samples.stream().filter(sample -> !sample.disturbed()).toList();
        return calm.isEmpty() ? samples : calm;
    }

    /** All systems, in order. */
    public List<String> systems() {
        Set<String> systems = new LinkedHashSet<>();
        samples.keySet().forEach(cell -> systems.add(cell.system()));
        return new ArrayList<>(systems);
    }

    /** All places, in order. */
    public List<Place> places() {
        Set<Place> places = new LinkedHashSet<>();
        samples.keySet().forEach(cell -> places.add(cell.place()));
        return new ArrayList<>(places);
    }

    /** The median of one figure, if it was measured. */
    public Optional<Double> median(String system, Place place, ToDoubleFunction<Sample> of) {
        return Optional.ofNullable(samples.get(new Cell(system, place)))
                .map(each -> Statistics.median(each.stream().mapToDouble(of).toArray()));
    }

    /** The median processor time of each kind of thread, the largest first. */
    public List<Map.Entry<String, Double>> threadCpuMicros(String system, Place place) {
        return samples.getOrDefault(new Cell(system, place), List.of()).stream()
                .flatMap(sample -> sample.threads().threadCpuMicros().keySet().stream())
                .distinct()
                .map(kind -> Map.entry(
                        kind,
                        median(
                                        system,
                                        place,
                                        sample -> sample.threads()
                                                .threadCpuMicros()
                                                .getOrDefault(kind, 0.0))
                                .orElseThrow()))
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .toList();
    }

    /** Whether a sample there was disturbed or had failed, lost or stalled calls. */
    public boolean isDoubtful(String system, Place place) {
        return Optional.ofNullable(samples.get(new Cell(system, place))).stream()
                .flatMap(List::stream)
                .anyMatch(
                        sample -> sample.disturbed() || sample.stalled() || sample.lost() > 0 || sample.failures() > 0);
    }

    /** The one of these systems with the highest throughput. */
    public Optional<String> best(List<String> among, Place place) {
        return among.stream()
                .filter(system -> throughput(system, place).isPresent())
                .max((a, b) -> Double.compare(
                        throughput(a, place).orElseThrow(), throughput(b, place).orElseThrow()));
    }

    /** The median of successful calls per second. */
    public Optional<Double> throughput(String system, Place place) {
        return median(system, place, Sample::opsPerSecond);
    }

    /** The throughput of one system divided by that of another. */
    public Optional<Double> ratio(String system, String other, Place place) {
        return throughput(system, place)
                .flatMap(ours ->
                        throughput(other, place).filter(theirs -> theirs > 0).map(theirs -> ours / theirs));
    }

    /**
     * The same for all places together. It compares samples of the same round, between which the machine changed least.
     */
    public Optional<MeanRatio> meanRatio(String system, String other) {
        DoubleStream.Builder ratios = DoubleStream.builder();
        for (Place place : places()) {
            List<Sample> ours = rounds.getOrDefault(new Cell(system, place), List.of());
            List<Sample> theirs = rounds.getOrDefault(new Cell(other, place), List.of());
            for (int i = 0; i < Math.min(ours.size(), theirs.size()); i++) {
                if (isComparable(ours.get(i)) && isComparable(theirs.get(i))) {
                    ratios.add(ours.get(i).opsPerSecond() / theirs.get(i).opsPerSecond());
                }
            }
        }
        return MeanRatio.of(ratios.build().toArray());
    }

    private static boolean isComparable(Sample sample) {
        return !sample.disturbed() && sample.opsPerSecond() > 0;
    }
}
