package io.github.reactiveraft.system.hosts;

import static io.github.reactiveraft.system.hosts.GoldenHost.add;
import static io.github.reactiveraft.system.hosts.GoldenHost.catalogCopy;
import static io.github.reactiveraft.system.hosts.GoldenHost.spec;
import static io.github.reactiveraft.system.hosts.LocalHosts.await;
import static io.github.reactiveraft.system.hosts.LocalHosts.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.storage.RaftStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directory of a host that was written once opens for ever; see {@link GoldenHost}. */
class GoldenHostTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/host-v1");

    @TempDir
    Path directory;

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(GOLDEN)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(GOLDEN.relativize(file)));
            }
        }
    }

    /** A host would replace a copy that it cannot read, so a start does not show this. */
    @Test
    void catalogCopyIsReadBack() {
        Catalog copy = catalogCopy(directory);

        GroupSpec orders = spec("orders").withShards(2);
        assertThat(copy.groups().values())
                .allMatch(CatalogGroup::isServing)
                .extracting(CatalogGroup::spec)
                .containsExactly(orders, orders, spec("plain").withHosts("h1"));
        assertThat(copy.host(LocalHosts.id(1)).zone()).isEqualTo("east");
        assertThat(copy.isPaused()).isTrue();
    }

    @Test
    void snapshotAndLogGiveTheSameCatalogAsTheyDid() throws IOException {
        Catalog written = catalogCopy(directory);
        Files.delete(directory.resolve("groups/catalog"));
        // The log would replace a snapshot that is missing or unreadable.
        assertThat(directory).isDirectoryContaining("glob:**.snap");
        assertThat(RaftStorage.in(directory).inspect().findings()).isEmpty();

        GoldenHost.run(directory, host -> until(() -> catalogCopy(directory).version() > 0));

        assertThat(catalogCopy(directory)).isEqualTo(written);
        assertThat(directory).isDirectoryNotContaining("glob:**.damaged");
    }

    @Test
    void groupsGoOnFromTheirDataAndTheDeletedOneBeginsAnew() {
        GoldenHost.run(directory, host -> {
            await(host.admin().createGroup(spec("gone")));

            assertThat(List.of("plain", "orders.0of2", "orders.1of2", "gone"))
                    .map(group -> add(host, group, 1))
                    .containsExactly(43L, 11L, 12L, 1L);
        });
    }
}
