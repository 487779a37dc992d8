package io.github.reactiveraft.recipes.bucket4j;

import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.tck.AbstractDistributedBucketTest;
import io.github.bucket4j.tck.ProxyManagerSpec;
import io.github.reactiveraft.recipes.RealNode;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Bucket4j's own tests of a proxy manager. They sleep. */
@Tag("sweep")
class Bucket4jContractTest extends AbstractDistributedBucketTest {

    @AutoClose
    private static final RealNode NODE = new RealNode();

    @BeforeAll
    static void describe() {
        specs = List.of(new ProxyManagerSpec<>(
                        "RaftProxyManager",
                        () -> UUID.randomUUID().toString(),
                        () -> RaftProxyManager.builder(NODE.recipes(), "buckets", ExpirationAfterWriteStrategy.none()))
                .checkExpiration());
    }
}
