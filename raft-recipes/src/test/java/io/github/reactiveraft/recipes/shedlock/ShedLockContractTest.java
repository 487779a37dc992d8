package io.github.reactiveraft.recipes.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.recipes.RealNode;
import io.github.reactiveraft.recipes.Versioned;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.support.Utils;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

/** ShedLock's own tests of a provider. They sleep. */
@Tag("sweep")
class ShedLockContractTest extends AbstractExtensibleLockProviderIntegrationTest {

    @AutoClose
    private final RealNode node = new RealNode();

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return new RaftLockProvider(node.recipes());
    }

    @Override
    protected void assertUnlocked(String name) {
        assertThat(holder(name)).isEmpty();
    }

    @Override
    protected void assertLocked(String name) {
        assertThat(holder(name)).contains(Utils.getHostname());
    }

    private Optional<String> holder(String name) {
        // A read alone would race with the timer that removes expired keys.
        node.skip(Duration.ZERO);
        return node.recipes()
                .map("shedlock", Codec.utf8())
                .get(name)
                .map(Versioned::value)
                .blockOptional();
    }
}
