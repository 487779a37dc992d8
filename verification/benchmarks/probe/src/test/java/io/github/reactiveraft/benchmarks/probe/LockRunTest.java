package io.github.reactiveraft.benchmarks.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.benchmarks.system.LockClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LockRunTest {

    private static final LockClient.Held HELD = () -> CompletableFuture.completedFuture(true);

    private final List<String> names = new ArrayList<>();
    private final List<CompletableFuture<LockClient.Held>> asked = new ArrayList<>();
    private final List<Runnable> holding = new ArrayList<>();
    private long now;

    private CompletableFuture<Words> twoClients(int nameCount, int lockCount) {
        LockClient client = name -> {
            names.add(name);
            asked.add(new CompletableFuture<>());
            return asked.get(asked.size() - 1);
        };
        return new LockRun(new LockLoad(2, nameCount, lockCount, Duration.ZERO), () -> now, holding::add)
                .start(List.of(client, client));
    }

    private void hold(int turn, long from, long until) {
        now = from;
        asked.get(turn).complete(HELD);
        now = until;
        holding.get(turn).run();
    }

    @Test
    void handOverLastsFromTheReleaseCallUntilTheWaiterHolds() {
        var result = twoClients(1, 2);

        hold(0, 10, 100);
        hold(1, 107, 200);

        assertThat(result.getNow(Words.of("running")).line()).contains(" nanos=200 done=1 ", " p50=7 p99=7 ");
    }

    @Test
    void lockThatNobodyWaitedForIsNoHandOver() {
        var result = twoClients(2, 3);

        hold(0, 10, 20);
        hold(1, 30, 40);
        hold(2, 50, 60);

        assertThat(names).containsExactly("lock-0", "lock-1", "lock-0");
        assertThat(result.getNow(Words.of("running")).line()).contains(" nanos=60 done=0 ", " p50=0 p99=0 ");
    }

    @Test
    void secondHolderFailsTheRun() {
        var result = twoClients(1, 2);

        asked.forEach(each -> each.complete(HELD));

        assertThatThrownBy(() -> result.getNow(Words.of("running"))).hasMessageContaining("Two clients hold lock-0");
    }
}
