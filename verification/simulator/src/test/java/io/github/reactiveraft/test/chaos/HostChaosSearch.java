package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.disk.Quiet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Looks for a planted bug of hosts; the build does not run it by itself. Any change of the hosts changes what a seed
 * does, so the few seeds of {@link HostChaosTest} would find a bug only by luck.
 */
@ExtendWith(Quiet.class)
class HostChaosSearch {

    /** Even seeds have a host that loses data. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void noSeedFindsAnything() {
        for (long seed = 2; seed <= 60; seed += 2) {
            HostChaosTest.requireSound(HostChaosTest.runOf(seed).run());
        }
    }
}
