package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The modules export the packages that the manual calls API, and no others. */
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
