package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.session.LibraryFeature.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LibraryFeatureTest {

    @Test
    void manualHasTheReleasesAndCommandVersionsOfEachLevel() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../docs/operate/upgrades.md")).stream()
                .filter(line -> line.matches("\\| \\d+ \\|.*"))
                .map(line -> line.replaceFirst("[^|]*\\|$", ""))
                .toList();

        assertThat(rows)
                .containsExactlyElementsOf(IntStream.rangeClosed(0, LibraryFeature.LATEST_LEVEL)
                        .mapToObj(level -> "| " + level + " | " + releasesAt(level) + " | "
                                + Part.SERVICES.versionAt(level) + " | " + Part.RECIPES.versionAt(level) + " |")
                        .toList());
    }

    private static String releasesAt(int level) {
        return LibraryFeature.RELEASES.stream()
                .filter(release -> LibraryFeature.levelOf(release) == level)
                .collect(Collectors.joining(", "));
    }

    @Test
    void releasedLevelsAndVersionsStay() {
        assertThat(LibraryFeature.RELEASES.stream().map(LibraryFeature::levelOf))
                .startsWith(0, 0, 1, 2, 3, 4);
        assertThat(IntStream.rangeClosed(0, 4).map(Part.SERVICES::versionAt)).containsExactly(1, 1, 2, 3, 4);
        assertThat(IntStream.rangeClosed(0, 4).map(Part.RECIPES::versionAt)).containsExactly(1, 2, 3, 3, 3);
    }

    @Test
    void levelInUseIsTheLowestThatAllowsTheVersion() {
        assertThat(LibraryFeature.levelInUse(true, 3, Part.RECIPES::versionAt)).isEqualTo(2);
        assertThat(LibraryFeature.levelInUse(true, 7, level -> 7)).isEqualTo(1);
        assertThat(LibraryFeature.levelInUse(false, 7, level -> 7)).isZero();
    }

    @Test
    void serviceOnAStorageWithoutIdsStillUsesItsLevel() {
        assertThat(LibraryFeature.levelInUse(false, 3, Part.SERVICES::versionAt))
                .isEqualTo(3);
    }
}
