package io.github.reactiveraft.core.storage.internal.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.ForwardingDisk;
import io.github.reactiveraft.core.storage.GoldenFiles;
import io.github.reactiveraft.core.storage.QuotaDisk;
import io.github.reactiveraft.core.storage.SystemDisk;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grown on a disk whose background work waits until it is let. */
class SpareSegmentsTest {

    private static final long SIZE = 16 * 1024;
    private static final String NAME = "spare-0000000001.tmp";

    @TempDir
    Path directory;

    private final Queue<Runnable> later = new ArrayDeque<>();

    private final class Patient extends ForwardingDisk {

        private Patient(Disk disk) {
            super(disk);
        }

        @Override
        public Executor background() {
            return later::add;
        }
    }

    private BackgroundWork aside(Disk disk) {
        return new BackgroundWork(new Patient(disk));
    }

    private SpareSegments spares(Disk disk, BackgroundWork aside) {
        return new SpareSegments(new Patient(disk), aside, (int) SIZE);
    }

    private void letWork() {
        Objects.requireNonNull(later.poll()).run();
    }

    private long length() throws IOException {
        return Files.size(directory.resolve(NAME));
    }

    @Test
    void nextFileGrowsInChunksThatNobodyWaitsFor() throws IOException {
        Disk disk = new SystemDisk(directory);
        BackgroundWork aside = aside(disk);
        SpareSegments spares = spares(disk, aside);

        spares.grow(4095);
        assertThat(later).as("less than a piece").isEmpty();
        spares.grow(5000);
        assertThat(directory).isEmptyDirectory();
        spares.grow(9500);
        assertThat(later).as("one thing at a time").hasSize(1);
        letWork();
        assertThat(length()).isEqualTo(5000);
        spares.grow(9500);
        letWork();
        assertThat(length()).isEqualTo(9500);
        spares.prepare(List.of(SIZE, SIZE));

        assertThat(length()).isEqualTo(SIZE);
        assertThat(directory.resolve("spare-0000000002.tmp")).hasSize(SIZE);
        assertThat(Files.readAllBytes(directory.resolve(NAME))).containsOnly(0);
    }

    @Test
    void fileOfAnotherLengthThanExpectedIsMadeAnew() throws IOException {
        Disk disk = new SystemDisk(directory);
        SpareSegments spares = spares(disk, aside(disk));
        spares.grow(SIZE);
        letWork();

        spares.prepare(List.of(SIZE / 2));

        assertThat(length()).isEqualTo(SIZE / 2);
    }

    private Segment gone(Disk disk, long number, long size) throws IOException {
        Segment segment = Segment.create(disk, header(number, size));
        segment.file().write(segment.dataStart(), ByteBuffer.wrap(new byte[] {1, 2, 3}));
        segment.file().write(SIZE - 3, ByteBuffer.wrap(new byte[] {4, 5, 6}));
        segment.close();
        return segment;
    }

    private static SegmentHeader header(long number, long size) {
        return new SegmentHeader(number, 1, 0, size, false, FileOwner.of(GoldenFiles.IDENTITY, 7));
    }

    @Test
    void fileThatIsNeededNoMoreIsTakenWithAllButItsBeginning() throws IOException {
        Disk disk = new SystemDisk(directory);
        SpareSegments spares = spares(disk, aside(disk));
        spares.retire(gone(disk, 1, SIZE));
        letWork();
        assertThat(directory.toFile().list()).containsExactly("segment-0000000001-0000000000000000001.log.tmp");

        spares.grow(SIZE);
        assertThat(later).as("there is one").isEmpty();
        spares.prepare(List.of(SIZE, SIZE));

        try (Segment first = spares.take(header(5, SIZE));
                Segment second = spares.take(header(6, SIZE))) {
            assertThat(List.of(first.header().isReused(), second.header().isReused()))
                    .containsExactly(true, false);
            byte[] bytes = Files.readAllBytes(Path.of(first.path()));
            assertThat(Arrays.copyOfRange(bytes, first.dataStart(), 4096)).containsOnly(0);
            assertThat(bytes).hasSize((int) SIZE).endsWith(4, 5, 6);
            assertThat(Files.readAllBytes(Path.of(second.path()))).endsWith(0, 0, 0);
        }
        assertThat(directory.toFile().list()).hasSize(2);
    }

    @Test
    void fewFilesAreKeptAndNoneOfAnotherLength() throws IOException {
        Disk disk = new SystemDisk(directory);
        SpareSegments spares = spares(disk, aside(disk));
        for (Segment gone :
                List.of(gone(disk, 1, 2 * SIZE), gone(disk, 2, SIZE), gone(disk, 3, SIZE), gone(disk, 4, SIZE))) {
            spares.retire(gone);
            letWork();
        }

        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "segment-0000000002-0000000000000000001.log.tmp",
                        "segment-0000000003-0000000000000000001.log.tmp");
        spares.discard();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void wantOfRoomIsToldOnlyWhenTheRoomIsNeeded() throws IOException {
        QuotaDisk disk = new QuotaDisk(new SystemDisk(directory));
        BackgroundWork aside = aside(disk);
        SpareSegments spares = spares(disk, aside);
        disk.leave(6000);

        spares.grow(10_000);
        letWork();
        aside.check();
        assertThat(directory).as("given back").isEmptyDirectory();
        spares.grow(12_000);
        assertThat(later).as("not tried again").isEmpty();

        assertThatThrownBy(() -> spares.prepare(List.of(SIZE))).isInstanceOf(DiskFullException.class);
        disk.leave(20_000);
        spares.prepare(List.of(SIZE));
        assertThat(length()).isEqualTo(SIZE);
    }

    @Test
    void whatElseGoesWrongIsToldToWhoeverAsks() {
        Disk broken = new ForwardingDisk(new SystemDisk(directory)) {
            @Override
            public DiskFile open(String name, boolean create) throws IOException {
                throw new IOException("broken");
            }
        };
        BackgroundWork aside = aside(broken);
        SpareSegments spares = spares(broken, aside);
        spares.grow(SIZE);
        letWork();

        assertThatThrownBy(aside::check).isInstanceOf(IOException.class).hasMessage("broken");
        assertThatThrownBy(() -> spares.prepare(List.of(SIZE)))
                .isInstanceOf(IOException.class)
                .hasMessage("broken");
    }
}
