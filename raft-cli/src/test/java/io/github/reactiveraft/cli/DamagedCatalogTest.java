package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.host.internal.catalog.CatalogCopy;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recovery from one host whose catalog has lost the end of its log. */
@Tag("slow")
@Timeout(120)
class DamagedCatalogTest extends HostFixture {

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void groupsThatTheLogHasForgottenGoOnAndEachLossIsNamed(int hostCount) throws IOException {
        bootstrap(hostCount);
        for (String group : List.of("old", "young")) {
            raft("groups create --kind echo --replicas " + hostCount + " " + group)
                    .done();
            write(group, "kept in " + group);
        }
        write("old", "destroyed");
        Path old = replica(1, "old");
        CatalogCopy copy = new CatalogCopy(Disk.in(root.resolve("h1/groups")));
        until(now -> copy.read().named("young").stream().anyMatch(CatalogGroup::isServing));
        List.copyOf(running.keySet()).forEach(this::stop);
        cutAt(root.resolve("h1"), "young");
        cutAt(old, "destroyed");

        String report =
                raft("log unsafe-recover-host DIR/h1 --accept-data-loss").done();
        start(1);

        assertThat(read("young")).isEqualTo("kept in young");
        assertThat(read("old")).isEqualTo("kept in old");
        assertThat(report)
                .contains("The catalog's log is damaged", "old goes on from this host, but its log here is damaged")
                .contains(hostCount == 1 ? "lose nothing: [young]" : "only other hosts had: [young]");
        assertThat(report.contains("only start them")).isEqualTo(hostCount > 1);
    }

    private static void cutAt(Path directory, String text) throws IOException {
        Path segment;
        try (Stream<Path> files = Files.list(directory)) {
            segment = files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
        }
        int position = Files.readString(segment, ISO_8859_1).indexOf(text);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.setLength(position);
        }
    }
}
