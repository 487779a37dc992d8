package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import reactor.core.Disposable;

/** What docs/reference/settings.md and docs/recipes.md show about settings. */
final class SettingsExamples {

    private SettingsExamples() {}

    static RaftSettings slowNetwork() {
        // snippet: election-timeout
        RaftSettings settings = RaftSettings.of(s -> s.cluster("tally")
                .node("n1")
                .members("n1", "n2", "n3")
                .timing(Duration.ofMillis(400), Duration.ofSeconds(2), Duration.ofSeconds(4)));
        // end
        return settings;
    }

    static RaftSettings tuned() {
        // snippet: limits
        RaftSettings settings = RaftSettings.of(s -> s.cluster("tally")
                .node("n1")
                .members("n1", "n2", "n3")
                .limits(RaftLimits.defaults().withWatchBytes(64 << 20))
                .snapshots(new SnapshotPolicy(20_000, 64 << 20, 2_000)));
        // end
        return settings;
    }

    static LogStorage smallSegments() {
        // snippet: storage
        LogStorage storage = RaftStorage.in(Path.of("/var/lib/tally"))
                .with(StorageSettings.defaults().withSegmentBytes(8 << 20))
                .log();
        // end
        return storage;
    }

    static Recipes described(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        // snippet: builder
        Recipes recipes = Recipes.builder(client)
                .sessionTimeout(Duration.ofSeconds(30))
                .description("billing worker 3")
                .build();
        // end
        return recipes;
    }

    static Disposable largerQuota(RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node) {
        // snippet: quota
        Disposable announcing = RecipeQuota.ofBytes(512L << 20).keep(node).subscribe();
        // end
        return announcing;
    }
}
