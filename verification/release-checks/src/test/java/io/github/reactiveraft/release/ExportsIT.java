package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The modules export the packages that the manual calls API, and no others, and require what users need. */
class ExportsIT {

    private static final String PREFIX = "io.github.reactiveraft.";
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void exportsAreThoseOfTheManual() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../../docs/reference/platforms.md")).stream()
                .filter(line -> line.startsWith("| `raft-"))
                .toList();
        assertThat(rows).hasSizeGreaterThan(1);

        for (String row : rows) {
            List<String> names =
                    CODE.matcher(row).results().map(ExportsIT::name).toList();
            ModuleDescriptor module = descriptor(names.get(0));

            assertThat(module.name()).isEqualTo(PREFIX + names.get(1));
            assertThat(exported(module))
                    .as(module.name())
                    .containsExactlyInAnyOrderElementsOf(names.subList(2, names.size()));
        }
    }

    /** With release 0.2, a program that required only the recipes could start a node. */
    @Test
    void recipesBringWhatStartsANode() {
        assertThat(required("raft-recipes", Requires.Modifier.TRANSITIVE))
                .contains(PREFIX + "core", PREFIX + "transport.rsocket");
    }

    /** The starter brings this module also to applications without Micrometer, whose start must not fail. */
    @Test
    void micrometerIsOptional() {
        assertThat(required("raft-micrometer", Requires.Modifier.STATIC))
                .contains("micrometer.core", "micrometer.observation");
    }

    /** Netty 4.1 cannot require it, because its jars are automatic modules. */
    @Test
    void transportRequiresWhatNettyNeeds() {
        assertThat(descriptor("raft-transport-rsocket").requires())
                .extracting(Requires::name)
                .contains("jdk.unsupported");
    }

    /** It does not require RocksDB, whose jar declares no module name. */
    @Test
    void storeReadsRocksDbOnTheModulePath() {
        String needed = "(raft-(api|tables|rocksdb)|reactor-core|reactive-streams|jspecify|slf4j-api|pcollections"
                + "|jackson-core|rocksdbjni)-\\d.*(?<!-tests)\\.jar";
        Path[] jars = Stream.of(Release.CLASS_PATH.split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().matches(needed))
                .toArray(Path[]::new);

        Configuration resolved = ModuleLayer.boot()
                .configuration()
                .resolve(ModuleFinder.of(jars), ModuleFinder.of(), List.of(PREFIX + "rocksdb"));

        assertThat(resolved.findModule(PREFIX + "rocksdb").orElseThrow().reads())
                .anyMatch(module -> module.reference().descriptor().packages().contains("org.rocksdb"));
    }

    private static List<String> required(String artifact, Requires.Modifier modifier) {
        return descriptor(artifact).requires().stream()
                .filter(each -> each.modifiers().contains(modifier))
                .map(Requires::name)
                .toList();
    }

    private static String name(MatchResult code) {
        return code.group(1);
    }

    private static ModuleDescriptor descriptor(String artifact) {
        Path jar = Release.presentJars().stream()
                .filter(each -> each.getFileName().toString().matches(artifact + "-\\d.*(?<!-tests)\\.jar"))
                .findFirst()
                .orElseThrow();
        return ModuleFinder.of(jar).findAll().iterator().next().descriptor();
    }

    /** An automatic module exports everything. */
    private static List<String> exported(ModuleDescriptor module) {
        var packages = module.isAutomatic()
                ? module.packages().stream()
                : module.exports().stream().filter(each -> !each.isQualified()).map(ModuleDescriptor.Exports::source);
        return packages.map(name -> name.substring(PREFIX.length())).toList();
    }
}
