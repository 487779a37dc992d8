package io.github.reactiveraft.test.disk;

import static io.github.reactiveraft.test.contract.LogStorageContract.commands;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalDirectories;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import io.github.reactiveraft.test.contract.LogStorageContract;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Three logs with their journal on simulated disks, and what each log must have. Its threads run in a random order. */
final class JournalHost implements JournalDirectories, NodeTime {

    static final int JOURNAL_BYTES = 16 * 1024;

    private static final int[] PAYLOADS = {0, 30, 200, 200, 1024};

    final List<Log> logs = List.of(new Log(1L << 50), new Log(2L << 50), new Log(3L << 50));

    CrashDisk journals = new CrashDisk();
    long operationCount;
    long lastOperation = Long.MAX_VALUE;
    int journaledCount;

    private final RandomGenerator random;
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final Queue<Runnable> loops = new ArrayDeque<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private HostJournal journal;
    private final int journalBytes;
    long nanos;
    final List<Long> syncNanos = new ArrayList<>();

    JournalHost(long script) {
        this(script, JOURNAL_BYTES);
    }

    JournalHost(long script, int journalBytes) {
        this.journalBytes = journalBytes;
        random = new SplittableRandom(script);
        journal = restart(disk -> disk);
    }

    /** Opens the logs, and lets all of them join the journal. */
    JournalHost busy() {
        logs.forEach(Log::open);
        logs.forEach(Log::vote);
        IntStream.range(0, 8).forEach(round -> round(1));
        assertThat(logs).allMatch(log -> log.disk.names("").contains(JournalMark.NAME));
        return this;
    }

    String journalName() {
        return journals.names("").get(0);
    }

    /** Returns the journals that are kept for a directory that cannot be seen. */
    List<String> cleanUp(boolean doAllServe) {
        journal.cleanup(() -> doAllServe).run();
        return journal.kept().paths();
    }

    /** One group's log. */
    final class Log {

        CrashDisk disk = new CrashDisk();
        List<StorageModel> possible = List.of(StorageModel.NOTHING);
        boolean isStalled;

        private final Queue<Runnable> io = new ArrayDeque<>();
        private @Nullable FileLogStorage storage;
        private boolean isWriting;

        StorageIdentity identity;

        Log(long directoryId) {
            identity = new StorageIdentity(
                    "shop", "orders", NodeId.of("n1"), StorageModel.IDENTITY.founders(), directoryId, 1024);
        }

        /** Call this before the first start. */
        void makeOnlyVoter() {
            Membership alone = new Membership(new TreeSet<>(List.of(identity.node())));
            identity = new StorageIdentity("shop", "orders", identity.node(), alone, identity.newIncarnation(), 1024);
        }

        FileLogStorage storage() {
            return Objects.requireNonNull(storage);
        }

        FileLogStorage newStorage() {
            Predicate<Runnable> atOnce = task -> {
                task.run();
                return true;
            };
            return new FileLogStorage(
                    disk, SegmentSizes.of(8192, false), new JournalAccess(journal, io::add, atOnce, () -> true));
        }

        /** What a start has found counts as acknowledged, because the node builds on it. */
        void open() {
            FileLogStorage opened = newStorage();
            Recovered recovered = opened.open(identity);
            assertThat(recovered.isDoubtful()).isFalse();
            StorageModel found = StorageModel.in(opened, recovered, identity);
            assertThat(possible).contains(found);
            possible = List.of(found);
            storage = opened;
            isWriting = false;
        }

        void close() {
            if (storage != null) {
                storage.close();
                storage = null;
            }
        }

        void append(int payloadBytes) {
            StorageModel now = possible.get(0);
            long next = now.log().lastIndex() + 1;
            write(List.of(
                    new LogWrite(null, 0, commands(Math.max(1, now.hardState().term()), next, next, payloadBytes))));
        }

        void vote() {
            HardState now = possible.get(0).hardState();
            write(List.of(new LogWrite(now.inTerm(now.term() + 1, NodeId.of("n2")), 0, EntryBatch.empty())));
        }

        private void write(List<LogWrite> writes) {
            FileLogStorage open = storage();
            List<StorageModel> after = List.of(possible.get(0).after(writes));
            possible = possible.get(0).during(writes);
            Optional<Mono<Void>> shared = open.tryWrite(writes, syncNanos::add);
            if (shared.isEmpty()) {
                open.write(writes);
                possible = after;
                open.prepareAhead();
                return;
            }
            isWriting = true;
            journaledCount++;
            shared.get().subscribe(none -> {}, failure -> close(), () -> {
                possible = after;
                isWriting = false;
            });
        }

        private void act() {
            int choice = random.nextInt(60);
            FileLogStorage open = storage;
            if (open == null || choice == 0) {
                close();
                open();
            } else if (choice < 4) {
                write(new RandomWrites(random).next(possible.get(0)));
            } else if (choice < 9) {
                EntryBatch expected = possible.get(0).log();
                assertThat(LogStorageContract.all(open, expected.lastIndex(), 3_000))
                        .isEqualTo(expected);
            } else {
                append(PAYLOADS[random.nextInt(PAYLOADS.length)]);
            }
        }
    }

    /** Ends the process, and begins a new one on what it leaves of each disk. The logs are not open yet. */
    HostJournal restart(UnaryOperator<CrashDisk> end) {
        queues().forEach(Queue::clear);
        timers.clear();
        lastOperation = Long.MAX_VALUE;
        journals = end.apply(journals);
        for (Log log : logs) {
            log.disk = end.apply(log.disk);
            log.io.clear();
            log.storage = null;
        }
        disks().forEach(disk -> disk.guard(() -> operationCount++ < lastOperation));
        journal = new HostJournal(this, thread::add, loops::add, timers::add, this, random);
        journal.belongTo(1);
        return journal;
    }

    List<CrashDisk> disks() {
        return Stream.concat(Stream.of(journals), logs.stream().map(log -> log.disk))
                .toList();
    }

    private List<Queue<Runnable>> queues() {
        return Stream.concat(
                        Stream.of(thread, loops),
                        logs.stream().filter(log -> !log.isStalled).map(log -> log.io))
                .toList();
    }

    /** Takes random steps, until the power is cut. A log whose disk has failed is started again. */
    void run(int stepCount) {
        for (int step = 0; step < stepCount && operationCount <= lastOperation; step++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            // The last log seldom writes, so the journal has to ask it for its checkpoints.
            Log log = logs.get(random.nextInt(step < 40 ? 6 : 41) / (step < 40 ? 2 : 20));
            try {
                if (!log.isWriting || log.storage == null) {
                    log.act();
                }
            } catch (StorageException failure) {
                assertThat(failure.reason()).isIn(StorageException.Reason.IO, StorageException.Reason.FULL);
                log.close();
            }
            if (step % 7 == 0) {
                passSecond();
            }
            if (step % 10 == 0) {
                cleanUp(logs.stream().allMatch(each -> each.storage != null));
            }
            for (Queue<Runnable> queue : queues()) {
                if (!queue.isEmpty() && random.nextInt(4) > 0) {
                    queue.remove().run();
                }
            }
        }
    }

    /** Each log that is not stalled appends an entry, and all of these are acknowledged. */
    void round(int payloadBytes) {
        logs.stream().filter(log -> !log.isStalled).forEach(log -> log.append(payloadBytes));
        finishTasks();
        assertThat(logs).noneMatch(log -> log.isWriting);
    }

    /** The journal and the logs record their last syncs. A log whose disk fails is closed. */
    void passSecond() {
        for (int count = timers.size(); count > 0; count--) {
            timers.remove().run();
        }
        for (Log log : logs) {
            try {
                Optional.ofNullable(log.storage).ifPresent(FileLogStorage::recordLastSync);
            } catch (StorageException failure) {
                assertThat(failure.reason()).isEqualTo(StorageException.Reason.IO);
                log.close();
            }
        }
    }

    void finishTasks() {
        while (queues().stream().anyMatch(queue -> !queue.isEmpty())) {
            queues().stream()
                    .filter(queue -> !queue.isEmpty())
                    .forEach(queue -> queue.remove().run());
        }
    }

    void stop() {
        finishTasks();
        logs.forEach(Log::close);
        StepVerifier.create(journal.close()).then(this::finishTasks).verifyComplete();
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public Disk journalDirectory() {
        return journals;
    }

    @Override
    public int journalBytes() {
        return journalBytes;
    }

    @Override
    public List<Disk> replicaDirectories() {
        return logs.stream().<Disk>map(log -> log.disk).toList();
    }
}
