package io.github.reactiveraft.reach;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/** Generates mutants with PIT's engine. For any thread. */
final class MutantGenerator {

    /** PIT's defaults, and each condition replaced by true and by false. */
    private static final List<String> MUTATORS = List.of("DEFAULTS", "REMOVE_CONDITIONALS");

    private static final Pattern LOGGING = Pattern.compile("LOG\\..*");

    /** Mutations that replace what a statement returns with the same value. */
    private static final Map<String, Pattern> UNCHANGED = Map.of(
            "return true;", Pattern.compile("(?i).* with true"),
            "return false;", Pattern.compile("(?i).* with false"),
            "return null;", Pattern.compile(".* with null"),
            "return 0;", Pattern.compile(".* with 0L?"),
            "return \"\";", Pattern.compile(".* with (\"\"|&quot;&quot;)"),
            "return Optional.empty();", Pattern.compile(".* with Optional\\.empty"),
            "return List.of();", Pattern.compile(".* with Collections\\.emptyList"),
            "return Set.of();", Pattern.compile(".* with Collections\\.emptySet"),
            "return Map.of();", Pattern.compile(".* with Collections\\.emptyMap"));

    private MutantGenerator() {}

    /** Finds the mutants of all measured classes, in a fixed order. */
    static List<Mutant> allOf(MeasuredCode code) throws IOException {
        Map<ProjectModule, List<MeasuredClass>> byModule = code.classes().stream()
                .collect(Collectors.groupingBy(MeasuredClass::module, LinkedHashMap::new, Collectors.toList()));
        List<Mutant> mutants = new ArrayList<>();
        Map<Reasons.Key, Integer> counts = new HashMap<>();
        for (Map.Entry<ProjectModule, List<MeasuredClass>> module : byModule.entrySet()) {
            try (URLClassLoader loader = loaderOf(module.getKey().classPath())) {
                Mutater engine = engine(loader);
                for (MeasuredClass type : module.getValue()) {
                    for (MutationDetails details : engine.findMutations(ClassName.fromString(type.name()))) {
                        mutantOf(type, details, counts).ifPresent(mutants::add);
                    }
                }
            }
        }
        return mutants;
    }

    /** Writes the mutated class below a directory, which can then be put first on a class path. */
    static void write(Mutant mutant, Path overlay) throws IOException {
        try (URLClassLoader loader = loaderOf(mutant.type().module().classPath())) {
            Results.replace(
                    ProjectModule.classFile(overlay, mutant.type().name()),
                    engine(loader).getMutation(mutant.id()).getBytes());
        }
    }

    /** Has this JVM verify the written class without running it, and returns the error if it does not link. */
    static Optional<String> linkError(Mutant mutant, Path overlay) throws IOException {
        List<Path> classPath = new ArrayList<>(mutant.type().module().classPath());
        classPath.add(0, overlay);
        try (URLClassLoader loader = loaderOf(classPath)) {
            // Reflection on its members makes the JVM link a class.
            Objects.requireNonNull(
                    Class.forName(mutant.type().name(), false, loader).getDeclaredConstructors());
            return Optional.empty();
        } catch (LinkageError | ClassNotFoundException error) {
            return Optional.of(error.toString().replaceAll("\\s+", " "));
        }
    }

    private static Optional<Mutant> mutantOf(
            MeasuredClass type, MutationDetails details, Map<Reasons.Key, Integer> counts) {
        String method = details.getMethod();
        String descriptor = details.getId().getLocation().getMethodDesc();
        // A static initializer does not run again in a JVM that is reused.
        if (method.equals("<clinit>") || !type.isWritten(method, descriptor, details.getLineNumber())) {
            return Optional.empty();
        }
        SourceLine line = type.line(method, details.getLineNumber());
        String mutation =
                details.getDescription().replaceFirst(" for \\S+::\\S+$", "").replaceAll("(\\w+/)+", "");
        if (isPointless(line, mutation)) {
            return Optional.empty();
        }
        int number = counts.merge(new Reasons.Key(line.place(), mutation), 1, Integer::sum);
        String numbered = number == 1 ? mutation : mutation + " (number " + number + " in the line)";
        return Optional.of(new Mutant(type, line, numbered, details.getId()));
    }

    private static boolean isPointless(SourceLine line, String mutation) {
        Pattern unchanged = UNCHANGED.get(line.place().text());
        return line.isInToString()
                || line.isInInvariantCheck()
                || LOGGING.matcher(line.statement()).matches()
                || (unchanged != null && unchanged.matcher(mutation).matches());
    }

    private static Mutater engine(ClassLoader loader) {
        return new GregorMutater(name -> bytesOf(name, loader), method -> true, Mutator.fromStrings(MUTATORS));
    }

    private static Optional<byte[]> bytesOf(String className, ClassLoader loader) {
        try (InputStream in = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static URLClassLoader loaderOf(List<Path> classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
