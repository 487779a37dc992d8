package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The journal of a host. Busy logs copy their frames into it, and acknowledge them after its sync, so that one sync
 * serves them all. Their own segments are written and synced later; see {@code docs/internals/storage.md}.
 *
 * <p>A file is created when a log first asks for it, and is written until the host stops or anything fails. It is never
 * written again after that, and {@link OldJournals} deletes it. For any thread.
 */
public final class HostJournal {

    private static final Logger LOG = LoggerFactory.getLogger(HostJournal.class);

    /** The least time between two attempts to create a file. */
    private static final Duration CREATION_PAUSE = Duration.ofSeconds(10);

    private final JournalDirectories storage;
    private final Disk disk;
    private final Executor thread;
    private final Executor loops;
    private final Executor inASecond;
    private final NodeTime time;
    private final RandomGenerator random;
    private final JournalReader reader;
    private final OldJournals old;
    private final List<JournalWriter> writers = new CopyOnWriteArrayList<>();
    private final AtomicLong nextCreation;
    private final AtomicBoolean isCleanupAwaited = new AtomicBoolean();

    /** The name of the file that is being created, or empty. */
    private volatile String creating = "";

    private volatile long host;

    /**
     * @param thread runs one task at a time, which may block
     * @param loops runs a task after the turns of groups that are waiting
     * @param inASecond runs a task a second later, on another thread that may block
     */
    public HostJournal(
            JournalDirectories storage,
            Executor thread,
            Executor loops,
            Executor inASecond,
            NodeTime time,
            RandomGenerator random) {
        this.storage = storage;
        this.disk = storage.journalDirectory();
        this.thread = thread;
        this.loops = loops;
        this.inASecond = inASecond;
        this.time = time;
        this.random = random;
        this.reader = new JournalReader(disk, this::isWritten);
        this.old = new OldJournals(storage, disk, reader);
        this.nextCreation = new AtomicLong(time.nanos());
    }

    /** Tells the directory id of the host's catalog, before any log is opened. */
    public void belongTo(long catalogDirectory) {
        host = catalogDirectory;
    }

    public NodeTime time() {
        return time;
    }

    public JournalReader reader() {
        return reader;
    }

    /**
     * Lets a log use the journal. If there is no file yet, it creates one in the background, and returns nothing.
     *
     * @param checkpoint asks the log to sync its segment soon, and to end its lease; it must not block
     */
    public Optional<JournalWriter.Lease> lease(long log, Runnable checkpoint) {
        Optional<JournalWriter> writer = current();
        long due = nextCreation.get();
        if (writer.isEmpty()
                && time.nanos() - due >= 0
                && nextCreation.compareAndSet(due, time.nanos() + CREATION_PAUSE.toNanos())) {
            thread.execute(this::create);
        }
        return writer.flatMap(open -> open.lease(log, checkpoint));
    }

    private Optional<JournalWriter> current() {
        return writers.stream().filter(writer -> !writer.isRetired()).findFirst();
    }

    private boolean isWritten(String name) {
        return name.equals(creating)
                || writers.stream().anyMatch(writer -> writer.name().equals(name) && !writer.isClosed());
    }

    private void create() {
        if (current().isPresent()) {
            return;
        }
        try {
            disk.createDirectories("");
            // An application may give each start the same random numbers.
            long id = random.nextLong() ^ time.wallMillis();
            if (!disk.list("").contains(JournalFile.nameOf(id))) {
                creating = JournalFile.nameOf(id);
                JournalFile file = new JournalFile(disk, id, host, storage.journalBytes());
                writers.add(new JournalWriter(file, new JournalSyncRecorder(disk, id, inASecond), thread, loops, time));
            }
        } catch (IOException failure) {
            LOG.warn(
                    "No journal can be created in {}, so each group syncs by itself, which is slower: {}",
                    disk.locate(""),
                    failure.toString());
        } finally {
            creating = "";
        }
        if (current().isEmpty()) {
            // No journal could be created. Its unfinished file is deleted, because the logs need the space.
            cleanup(() -> false).run();
        }
    }

    /**
     * Writing to a deleted file causes no error, so each log with a mark on a real disk calls this regularly. Blocks.
     */
    public void retireIfDeleted(Disk replica) {
        current().ifPresent(writer -> {
            for (String path : List.of(disk.locate(writer.name()), replica.locate(JournalMark.NAME))) {
                if (Files.notExists(Path.of(path))) {
                    LOG.warn(
                            "{} was deleted while the host ran. The groups sync their own logs now, so nothing is lost",
                            path);
                    writer.retire();
                }
            }
        });
    }

    public JournalErasure erasure() {
        return new JournalErasure(this, storage);
    }

    /** Ends the use of the present file. Blocks. */
    void retire() {
        writers.forEach(JournalWriter::retire);
    }

    /** Whether a {@link #cleanup} may find something to delete. */
    public boolean hasOldFiles() {
        return old.mayExist() || writers.stream().anyMatch(JournalWriter::isRetired);
    }

    /** An erasure waits for the next cleanup. */
    void awaitCleanup() {
        isCleanupAwaited.set(true);
    }

    /** Whether an erasure has waited for a cleanup since the last call. */
    public boolean takeWishForCleanup() {
        return isCleanupAwaited.getAndSet(false);
    }

    /** The journals that the last cleanup has kept for directories that it could not see. */
    public KeptJournals kept() {
        return old.kept();
    }

    /**
     * Returns the work of deleting the journals that no log needs. That work blocks, and may run on any thread.
     *
     * @param doAllServe is asked at once, whether each replica of this host is a ready member of its group
     */
    public Runnable cleanup(BooleanSupplier doAllServe) {
        // The ended logs are collected first, because doAllServe says nothing about a log that fails afterwards.
        Map<JournalWriter, Set<Long>> ended = new LinkedHashMap<>();
        writers.forEach(writer -> writer.abandonedLogs().ifPresent(logs -> ended.put(writer, logs)));
        boolean allServe = doAllServe.getAsBoolean();
        return () -> {
            ended.forEach((writer, logs) -> old.add(writer.name(), logs, host));
            writers.removeAll(ended.keySet());
            old.deleteUnneeded(
                    name -> writers.stream().anyMatch(writer -> writer.name().equals(name)), host, allServe);
        };
    }

    /** Closes the journal after all logs are closed. It leaves only the files that a log may still need. */
    public Mono<Void> close() {
        return Mono.create(sink -> thread.execute(() -> {
            try {
                retire();
                cleanup(() -> false).run();
            } finally {
                old.close();
                sink.success();
            }
        }));
    }
}
