package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.storage.internal.log.Frame;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import io.github.reactiveraft.core.storage.internal.log.SegmentReadBuffer;
import io.github.reactiveraft.core.storage.internal.log.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A frame whose checksums are right, but which does not fit its entries or the log before it, is damage. */
class ContradictoryFramesTest {

    private static final String SEGMENT = "segment-0000000001-0000000000000000001.log";

    @TempDir
    Path directory;

    /** Four writes: the entries 1 and 2, then 3 and 4, then 5 and 6, and at last another entry 6. */
    @BeforeEach
    void write() {
        LogStorage log =
                RaftStorage.in(directory).with(new StorageSettings(4096)).log();
        log.open(GoldenFiles.IDENTITY);
        log.write(List.of(new LogWrite(HardState.INITIAL.inTerm(3, null), 0, noops(2, 1, 2))));
        log.write(List.of(new LogWrite(null, 0, noops(2, 3, 2))));
        log.write(List.of(new LogWrite(null, 0, noops(2, 5, 2))));
        log.write(List.of(new LogWrite(null, 6, noops(3, 6, 1))));
        log.close();
    }

    private static EntryBatch noops(long term, long first, int count) {
        return EntryBatch.encode(first, term, 0, Collections.nCopies(count, Proposal.noop()));
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 2", "3, 1, 2", "3, 2, 3"})
    void headerMustDescribeTheEntries(long index, int count, long previousTerm) throws IOException {
        rewrite(
                frame -> frame.index() == 3 && frame.entryCount() > 0,
                frame -> with(frame, index, count, frame.groupStart(), previousTerm));

        assertDamage("which does not match its header", 2);
    }

    @Test
    void truncationMustNameAnEntryOfTheLog() throws IOException {
        rewrite(frame -> frame.kind() == Frame.TRUNCATION, frame -> with(frame, 6, 0, frame.groupStart(), 1));

        assertThat(RaftStorage.in(directory).inspect().findings())
                .anySatisfy(finding -> assertThat(finding.what()).contains("a truncation at index 6"));
    }

    @Test
    void proofOfASyncMustNameTheEndOfTheLog() throws IOException {
        rewrite(
                frame -> frame.kind() == Frame.SYNCED && frame.index() == 7,
                frame -> with(frame, 8, 0, frame.groupStart(), 3));

        assertDamage("a synced frame", 6);
    }

    @Test
    void frameOfAnotherWriteDoesNotContinueTheLog() throws IOException {
        rewrite(
                frame -> frame.index() == 5 && frame.entryCount() > 0,
                frame -> with(frame, 5, 2, frame.groupStart() - 1, 2));

        assertDamage("no valid frame", 4);
    }

    @Test
    void nextFileMustContinueAFrameOfWhichOnlyTheHeaderIsValid() throws IOException {
        rewrite(
                frame -> frame.kind() == Frame.SYNCED && frame.index() == 7,
                frame -> new Frame(
                        frame.position(), frame.kind(), 0, 0, frame.payloadChecksum() + 1, 7, frame.groupStart(), 3));
        Disk disk = Disk.in(directory);
        Segment.create(disk, new SegmentHeader(2, 9, 3, 4096, false, Segment.ownerOf(disk, SEGMENT)))
                .close();

        assertDamage("after index 8 of term 3, but the files before it end with index 6", 6);
    }

    private static Frame with(Frame frame, long index, int count, long groupStart, long previousTerm) {
        return new Frame(
                frame.position(),
                frame.kind(),
                frame.payloadBytes(),
                count,
                frame.payloadChecksum(),
                index,
                groupStart,
                previousTerm);
    }

    private void rewrite(Predicate<Frame> which, UnaryOperator<Frame> change) throws IOException {
        Disk disk = Disk.in(directory);
        try (Segment segment = Segment.open(disk, SEGMENT, Segment.ownerOf(disk, SEGMENT))) {
            SegmentScan scan = new SegmentScan(new SegmentReadBuffer(segment, 4096), 4096);
            Frame frame = Objects.requireNonNull(scan.frameAt(segment.dataStart()));
            while (!which.test(frame)) {
                frame = Objects.requireNonNull(scan.frameAt(frame.end()));
            }
            byte[] header = new byte[Frame.OVERHEAD];
            change.apply(frame).write(header, segment);
            segment.file().write(frame.position(), ByteBuffer.wrap(header));
        }
    }

    private void assertDamage(String what, long lastIndex) {
        assertThat(RaftStorage.in(directory).inspect().findings())
                .anySatisfy(finding -> assertThat(finding.what()).contains(what));
        LogStorage log = RaftStorage.in(directory).log();
        Recovered found = log.open(GoldenFiles.IDENTITY);
        log.close();
        assertThat(found.lastIndex()).isEqualTo(lastIndex);
        assertThat(found.isDoubtful()).isTrue();
    }
}
