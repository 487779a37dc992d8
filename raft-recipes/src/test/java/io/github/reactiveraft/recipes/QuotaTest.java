package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

class QuotaTest extends RecipesFixture {

    private final Map<Integer, Disposable> keepers = new HashMap<>();

    @Test
    void theLeastQuotaOfAllMembersIsInForce() {
        assertThat(afterSetting(1, 512)).isEqualTo(256);
        assertThat(afterSetting(2, 512)).isEqualTo(256);
        assertThat(afterSetting(3, 512)).isEqualTo(512);
        assertThat(afterSetting(2, 1)).isEqualTo(1);

        ReplicatedMap<byte[]> map = first.recipes.map("m", Codec.bytes());
        run(map.put("large", new byte[1 << 20]));
        verify(map.put("more", new byte[1])).verifyError(RaftException.Rejected.class);
        assertThat(await(first.recipes.admin().usage()).usedBytes()).isGreaterThan(1 << 20);

        run(cluster.node(1).members(Members.of("n1", "n3")));
        cluster.advance(Duration.ofSeconds(12));
        assertThat(quotaMib()).isEqualTo(512);
    }

    @Test
    void aFullStateReplacesAValueOnlyWithOneThatIsNoLonger() {
        ReplicatedMap<byte[]> map = first.recipes.map("m", Codec.bytes());
        run(map.put("small", new byte[2]));
        run(map.put("large", new byte[1 << 20]));
        afterSetting(1, 1);

        verify(map.put("small", new byte[3])).verifyError(RaftException.Rejected.class);
        run(map.put("small", new byte[] {7, 7}));

        assertThat(await(map.get("small")).value()).containsExactly(7, 7);
    }

    @Test
    void aSmallHeapDoesNotStopTheWritesOfTheCluster() {
        ReplicatedMap<byte[]> map = first.recipes.map("m", Codec.bytes());
        run(map.put("large", new byte[1 << 20]));
        var node = cluster.node(1).raft().orElseThrow();

        RecipeQuota.defaults().within(1).keep(node, cluster.scheduler()).subscribe();
        cluster.advance(SECOND);

        assertThat(quotaMib()).isEqualTo(256);
        assertThat(node.diagnosis().sentence()).contains("has a heap for only 1 MiB");
    }

    private long afterSetting(int member, long mib) {
        Disposable keeper = RecipeQuota.ofBytes(mib << 20)
                .keep(cluster.node(member).raft().orElseThrow(), cluster.scheduler())
                .subscribe();
        Optional.ofNullable(keepers.put(member, keeper)).ifPresent(Disposable::dispose);
        cluster.advance(SECOND);
        return quotaMib();
    }

    private long quotaMib() {
        return await(first.recipes.admin().usage()).quotaBytes() >> 20;
    }
}
