package io.github.reactiveraft.reach;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;

/** A compiled class of the scope, with its source. */
final class MeasuredClass {

    private final Project project;
    private final ProjectModule module;
    private final String name;
    private final byte[] bytes;
    private final IClassCoverage structure;
    private final Path sourceFile;
    private final List<String> source;
    private final Map<Integer, BitSet> linesByProbe = new ConcurrentHashMap<>();

    private MeasuredClass(Project project, ProjectModule module, byte[] bytes, IClassCoverage structure)
            throws IOException {
        this.project = project;
        this.module = module;
        this.name = structure.getName().replace('/', '.');
        this.bytes = bytes;
        this.structure = structure;
        this.sourceFile = module.sources().resolve(structure.getPackageName()).resolve(structure.getSourceFileName());
        this.source = Files.readAllLines(sourceFile);
    }

    /** Reads a class; empty if it has no code of its own. */
    static Optional<MeasuredClass> read(Project project, ProjectModule module, String name) throws IOException {
        byte[] bytes = Files.readAllBytes(ProjectModule.classFile(module.classes(), name));
        Optional<IClassCoverage> structure =
                analyze(name, bytes, new ExecutionDataStore()).filter(IClassCoverage::containsCode);
        return structure.isPresent()
                ? Optional.of(new MeasuredClass(project, module, bytes, structure.get()))
                : Optional.empty();
    }

    String name() {
        return name;
    }

    /** The name with slashes, as class files and JaCoCo have it. */
    String internalName() {
        return structure.getName();
    }

    /** JaCoCo's checksum of the class file. */
    long id() {
        return structure.getId();
    }

    ProjectModule module() {
        return module;
    }

    IClassCoverage coverage(ExecutionDataStore probes) {
        return analyze(name, bytes, probes).orElseThrow();
    }

    /** Whether a run of this version of the class has executed a line. It may miss a line whose call has thrown. */
    boolean isExecuted(int line, ExecutionData run) {
        boolean[] probes = run.getProbes();
        return IntStream.range(0, probes.length)
                .anyMatch(probe -> probes[probe]
                        && linesByProbe
                                .computeIfAbsent(probe, unknown -> linesOf(probe, probes.length))
                                .get(line));
    }

    /** Whether a method has code on this line that a person has written, and not the compiler. */
    boolean isWritten(String method, String descriptor, int line) {
        return structure.getMethods().stream()
                .anyMatch(candidate -> candidate.getName().equals(method)
                        && candidate.getDesc().equals(descriptor)
                        && hasCode(candidate, line));
    }

    SourceLine line(String compiledMethod, int number) {
        String method = sourceName(compiledMethod);
        String text = source.get(number - 1).strip();
        long earlierCount = IntStream.range(1, number)
                .filter(line -> source.get(line - 1).strip().equals(text))
                .filter(line -> structure.getMethods().stream()
                        .anyMatch(other -> sourceName(other.getName()).equals(method) && hasCode(other, line)))
                .count();
        // The numbers of anonymous classes change when another one is added.
        String type = name.substring(project.scope().prefix().length()).replaceAll("\\$\\d+", "");
        return new SourceLine(
                project.root().relativize(sourceFile),
                number,
                new SourceLine.Place(type + "#" + method, text, (int) earlierCount + 1),
                SourceLine.statementAt(source, number));
    }

    /** One analysis for each probe is much cheaper than one for each of thousands of tests. */
    private BitSet linesOf(int probe, int probeCount) {
        ExecutionDataStore store = new ExecutionDataStore();
        store.get(id(), internalName(), probeCount).getProbes()[probe] = true;
        IClassCoverage coverage = coverage(store);
        BitSet lines = new BitSet();
        for (int line = coverage.getFirstLine(); line <= coverage.getLastLine(); line++) {
            lines.set(line, coverage.getLine(line).getInstructionCounter().getCoveredCount() > 0);
        }
        return lines;
    }

    private static boolean hasCode(IMethodCoverage method, int line) {
        return method.getLine(line).getStatus() != ICounter.EMPTY;
    }

    /** A lambda belongs to the method in which it is written. */
    private static String sourceName(String compiledMethod) {
        return compiledMethod
                .replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1")
                .replace("<init>", "new")
                .replace("<clinit>", "static");
    }

    private static Optional<IClassCoverage> analyze(String name, byte[] bytes, ExecutionDataStore probes) {
        List<IClassCoverage> found = new ArrayList<>();
        try {
            new Analyzer(probes, found::add).analyzeClass(bytes, name);
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
        return found.stream().findFirst();
    }
}
