package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.ForwardingDisk;
import io.github.reactiveraft.core.storage.ForwardingFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * What a journal has for the last segment of one log. A replay can be repeated, because a log never overwrites a frame
 * before its next start.
 *
 * @param end the segment's valid frames must reach this position afterwards; {@link Long#MAX_VALUE} if it is unknown
 * @param problem what to say if they do not
 * @param isTorn whether the last write of the journal may be incomplete
 */
public record JournalReplay(String segment, List<EncodedFrames> frames, long end, String problem, boolean isTorn) {

    public static final JournalReplay NONE = new JournalReplay("", List.of(), 0, "", false);

    public static final String TORN =
            "the journal of the host ends in a write that may be torn; what is missing of it counts as never acknowledged";

    static JournalReplay lost(String problem) {
        return new JournalReplay("", List.of(), Long.MAX_VALUE, problem, false);
    }

    /** Says why acknowledged entries may be lost, if the valid frames of the last segment end at this position. */
    public Optional<StorageException> loss(Disk log, long framesEnd) {
        return framesEnd >= end ? Optional.empty() : Optional.of(damage(log, problem));
    }

    static StorageException damage(Disk log, String problem) {
        return new StorageException(
                StorageException.Reason.CORRUPT,
                log.locate("") + " may lack acknowledged entries, because " + problem
                        + ". See 'Repair a failed or damaged replica' in docs/operate/hosts.md",
                null);
    }

    /** Makes the frames durable in the segment. */
    public void writeInto(Disk log) throws IOException {
        if (frames.isEmpty()) {
            return;
        }
        try (DiskFile file = log.open(segment, false)) {
            long size = file.size();
            for (EncodedFrames each : frames) {
                if (each.position() + each.length() <= size) {
                    file.write(each.position(), each.bytes().duplicate());
                }
            }
            file.force();
        }
    }

    /** Shows the directory as it would be after {@link #writeInto}, without changing it. */
    public Disk overlay(Disk log) {
        return new ForwardingDisk(log) {
            @Override
            public DiskFile open(String name, boolean create) throws IOException {
                DiskFile file = super.open(name, create);
                return name.equals(segment) ? overlay(file) : file;
            }
        };
    }

    private DiskFile overlay(DiskFile file) {
        return new ForwardingFile(file) {
            @Override
            public int read(long position, ByteBuffer target) throws IOException {
                int start = target.position();
                int count = super.read(position, target);
                for (EncodedFrames each : frames) {
                    long from = Math.max(position, each.position());
                    long to = Math.min(position + count, each.position() + each.length());
                    if (from < to) {
                        target.put(start + (int) (from - position), each.bytes(), (int) (from - each.position()), (int)
                                (to - from));
                    }
                }
                return count;
            }
        };
    }
}
