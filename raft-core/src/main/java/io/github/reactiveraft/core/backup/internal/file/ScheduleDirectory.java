package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.backup.internal.file.BackupRetention.Part;
import io.github.reactiveraft.core.backup.internal.file.BackupRetention.Saved;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The backups of a schedule. Each is named by its time, and by what it is. All methods block. */
record ScheduleDirectory(Path path, Disk disk) {

    /** The file of one group. */
    static final String FILE = ".backup";
    /** A directory with such a file for each group. */
    static final String GROUPS = ".groups";
    /** Such a directory that lacks a group, or whose shards are not of one moment. */
    static final String INCOMPLETE = ".incomplete";

    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern PARTIAL = Pattern.compile(
            "\\d{8}T\\d{6}\\.\\d{3}Z\\.(backup\\.\\d+|groups|incomplete)" + Pattern.quote(PartialBackup.SUFFIX));

    static String name(Instant time, String suffix) {
        return TIME.format(time) + suffix;
    }

    /** The times of the complete backups; if there is an id, only of those that have a group with it. */
    Stream<Instant> times(Optional<ClusterId> id) throws IOException {
        return names().stream()
                .filter(name -> time(name).isPresent() && !name.endsWith(INCOMPLETE))
                .filter(name -> id.isEmpty() || has(name, id.get()))
                .flatMap(name -> time(name).stream());
    }

    /** Whether it has a complete or an unfinished backup of this time or later. */
    boolean hasGrownSince(Instant start) throws IOException {
        return names().stream()
                .filter(name -> time(name).isPresent() || PARTIAL.matcher(name).matches())
                .anyMatch(name -> !name.endsWith(INCOMPLETE) && name.compareTo(TIME.format(start)) > 0);
    }

    /** Deletes what the newest backup replaces, and what was abandoned. The newest stays if the clock was set back. */
    void prune(String newest, BackupRetention retention, Instant now) throws IOException {
        String abandonedBefore = TIME.format(now.minus(Duration.ofDays(1)));
        List<Saved> others = new ArrayList<>();
        for (String name : names()) {
            if (PARTIAL.matcher(name).matches() && name.compareTo(abandonedBefore) < 0) {
                deleteAbandoned(name);
            } else if (!name.equals(newest) && time(name).isPresent()) {
                read(name).ifPresent(others::add);
            }
        }
        // Those with later names were saved before the clock was set back.
        others.sort(Comparator.comparing(other -> other.name().compareTo(newest) < 0));
        for (Saved replaced : retention.replacedBy(describe(newest), others)) {
            delete(replaced.name());
        }
    }

    /** What cannot go must not keep all later backups from being deleted. */
    private void deleteAbandoned(String name) {
        try {
            delete(name);
        } catch (IOException failed) {
            LOG.warn("{} is no backup, and cannot be deleted: {}", path.resolve(name), failed.toString());
        }
    }

    void rename(String from, String to) throws IOException {
        disk.rename(from, to);
        disk.forceDirectory("");
    }

    /** A directory loses its name first, so that half of it is never taken for a backup. */
    void delete(String name) throws IOException {
        if (!Files.isDirectory(path.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            AtomicFile.deleteIfExists(disk, name);
        } else if (name.endsWith(PartialBackup.SUFFIX)) {
            for (String file : disk.list(name)) {
                AtomicFile.deleteIfExists(disk, name + "/" + file);
            }
            AtomicFile.deleteIfExists(disk, name);
        } else {
            rename(name, name + PartialBackup.SUFFIX);
            deleteAbandoned(name + PartialBackup.SUFFIX);
        }
    }

    private List<String> names() throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(path)) {
            return all.map(one -> String.valueOf(one.getFileName())).sorted().toList();
        }
    }

    private static Optional<Instant> time(String name) {
        try {
            return Stream.of(FILE, GROUPS, INCOMPLETE)
                    .filter(name::endsWith)
                    .findAny()
                    .map(suffix -> TIME.parse(without(suffix, name), Instant::from));
        } catch (DateTimeParseException ofAnotherFile) {
            return Optional.empty();
        }
    }

    private boolean has(String name, ClusterId id) {
        return read(name).stream()
                .flatMap(saved -> saved.parts().values().stream())
                .map(Part::identity)
                .anyMatch(identity -> identity != null && identity.id().equals(id));
    }

    private Optional<Saved> read(String name) {
        try {
            return Optional.of(describe(name));
        } catch (IOException | StorageException unreadable) {
            LOG.warn("{} is neither counted nor deleted: {}", path.resolve(name), unreadable.toString());
            return Optional.empty();
        }
    }

    private Saved describe(String name) throws IOException {
        Map<String, Part> parts = new TreeMap<>();
        if (name.endsWith(FILE)) {
            Part only = BackupFiles.describe(path.resolve(name));
            parts.put(only.header().group(), only);
        }
        for (String file : disk.list(name)) {
            if (file.endsWith(FILE)) {
                parts.put(
                        without(FILE, file),
                        BackupFiles.describe(path.resolve(name).resolve(file)));
            }
        }
        return new Saved(name, !name.endsWith(INCOMPLETE), parts);
    }

    private static String without(String suffix, String name) {
        return name.substring(0, name.length() - suffix.length());
    }
}
