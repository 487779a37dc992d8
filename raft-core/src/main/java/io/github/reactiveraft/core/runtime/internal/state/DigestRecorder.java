package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.DigestStorage;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.log.RecordsOnLoop;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores the digests that a {@link ReplayCheck} chooses. While replicas differ, it keeps none, because the repair may
 * give any of them another state. On the loop only, unless a method says otherwise.
 */
public final class DigestRecorder {

    /** A busy node takes many digests a second, and stores only the newest after this pause. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final GroupContext group;
    private final GroupStorage storage;
    private final DigestStorage files;
    private final ReplayCheck check;
    private final DrainLoop digests = new DrainLoop();
    private final DrainLoop differences = new DrainLoop();
    private volatile boolean areReplicasDifferent;

    public DigestRecorder(GroupContext group, GroupStorage storage, ReplayCheck check) {
        this.group = group;
        this.storage = storage;
        this.files = DigestStorage.of(storage.log());
        this.check = check;
    }

    /**
     * Voids the stored digest if this run has no digests, because a later run may calculate them differently. On the io
     * thread, when the storage was opened.
     */
    public static void prepare(GroupContext group, GroupStorage storage, StateMachine<?, ?, ?> machine) {
        if (!ReplayCheck.hasDigests(group, machine)) {
            DigestStorage.of(storage.log()).voidDigest();
        }
    }

    /** A digest was taken. */
    public void wake() {
        digests.wake();
    }

    /** Takes the result of a comparison: true if some member has another digest, false if all members have the same. */
    public void onCompared(boolean isDifferent) {
        areReplicasDifferent = isDifferent;
        (isDifferent ? differences : digests).wake();
    }

    /** Stores new digests, with a pause after each write; never ends. A difference voids the digest at once. */
    public Flux<Long> run() {
        return Flux.merge(digests.rounds(this::storeAndPause), differences.rounds(this::storeAndPause));
    }

    private Mono<Long> storeAndPause() {
        return isOutdated() ? store().then(Mono.delay(PAUSE, group.loop())) : Mono.empty();
    }

    /** Stores or voids the digest. If the disk fails, the next digest tries again. */
    private Mono<Void> store() {
        return Mono.defer(() -> update(this::wanted)).onErrorComplete(StorageException.class);
    }

    /**
     * Stores the digest at once if it is marked as unchecked. Call it before a snapshot is adopted, because the next
     * start cannot see that the commands in the snapshot were not checked.
     */
    public Mono<Void> storeMark() {
        boolean isUnchecked = wanted().filter(StoredDigest::isUnchecked).isPresent();
        return isUnchecked && isOutdated() ? store().publishOn(group.loop()) : Mono.empty();
    }

    /** Brings the file up to date when the node applies no more entries, and its log ends here; on any thread. */
    public Mono<Void> storeLast(long lastIndex) {
        Optional<StoredDigest> last = areReplicasDifferent ? Optional.empty() : check.last(lastIndex);
        boolean hasLimit = last.filter(digest -> digest.appliedLimit() > 0).isPresent();
        return Mono.defer(() -> hasLimit || isOutdated() ? update(() -> last) : Mono.empty())
                .onErrorComplete(StorageException.class);
    }

    private Mono<Void> update(Supplier<Optional<StoredDigest>> digest) {
        Runnable update = () -> digest.get().ifPresentOrElse(files::storeDigest, files::voidDigest);
        boolean needsSync = digest.get().isEmpty();
        return storage.log() instanceof RecordsOnLoop && !needsSync
                ? Mono.fromRunnable(update)
                : storage.runOnIo(update);
    }

    private boolean isOutdated() {
        return check.isOn() && !wanted().equals(files.storedDigest());
    }

    private Optional<StoredDigest> wanted() {
        return areReplicasDifferent ? Optional.empty() : check.newest();
    }
}
