package io.github.reactiveraft.recipes.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.RealNode;
import io.github.reactiveraft.recipes.Recipes;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

@Tag("slow")
class RaftLockProviderTest {

    @AutoClose
    private final RealNode node = new RealNode();

    private final RaftLockProvider provider = new RaftLockProvider(node.recipes(), "shedlock", node::nanos);

    /** From a client whose wall clock is decades behind. */
    private static LockConfiguration job(int mostMinutes, int leastMinutes) {
        return new LockConfiguration(
                Instant.EPOCH, "job", Duration.ofMinutes(mostMinutes), Duration.ofMinutes(leastMinutes));
    }

    private void assertFreeAfter(int minutes) {
        RaftLockProvider other = new RaftLockProvider(node.recipes());
        node.skip(Duration.ofMinutes(minutes).minusSeconds(30));
        assertThat(other.lock(job(1, 0))).isEmpty();
        node.skip(Duration.ofSeconds(31));
        assertThat(other.lock(job(1, 0))).isPresent();
    }

    @Test
    void lockOutlivesItsProcessUntilLockAtMostFor() {
        Recipes dying = node.recipes();
        assertThat(new RaftLockProvider(dying).lock(job(3, 0))).isPresent();
        dying.close().block();

        assertFreeAfter(3);
    }

    @Test
    void lockAtLeastForCountsFromTheGrant() {
        SimpleLock lock = provider.lock(job(9, 3)).orElseThrow();
        node.skip(Duration.ofMinutes(1));
        lock.unlock();

        assertFreeAfter(2);
    }

    @Test
    void extensionStartsBothTimesAnew() {
        SimpleLock first = provider.lock(job(2, 0)).orElseThrow();
        node.skip(Duration.ofMinutes(1));
        SimpleLock second =
                first.extend(Duration.ofMinutes(9), Duration.ofMinutes(4)).orElseThrow();
        node.skip(Duration.ofMinutes(2));
        second.unlock();

        assertFreeAfter(2);
    }

    @Test
    void expiredHoldersCannotTouchTheNextLock() {
        SimpleLock first = provider.lock(job(0, 0)).orElseThrow();
        node.skip(Duration.ofSeconds(1));
        SimpleLock second = provider.lock(job(0, 0)).orElseThrow();
        node.skip(Duration.ofSeconds(1));
        assertThat(provider.lock(job(3, 0))).isPresent();

        first.unlock();
        assertThat(second.extend(Duration.ofMinutes(9), Duration.ZERO)).isEmpty();

        assertFreeAfter(3);
    }

    @Test
    void interruptedTaskUnlocks() {
        SimpleLock lock = provider.lock(job(3, 0)).orElseThrow();
        Thread.currentThread().interrupt();
        lock.unlock();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(provider.lock(job(3, 0))).isPresent();
    }

    @Test
    void eventLoopIsRefusedBeforeAnythingIsLocked() {
        StepVerifier.create(Mono.fromSupplier(() -> provider.lock(job(3, 0))).subscribeOn(Schedulers.parallel()))
                .verifyError(IllegalStateException.class);

        assertThat(provider.lock(job(3, 0))).isPresent();
    }

    @Test
    void failureIsNotTakenForAHeldLock() {
        node.close();

        assertThatThrownBy(() -> provider.lock(job(3, 0)))
                .isInstanceOf(LockException.class)
                .hasMessageContaining("'job'")
                .hasCauseInstanceOf(RaftException.Closed.class);
    }
}
