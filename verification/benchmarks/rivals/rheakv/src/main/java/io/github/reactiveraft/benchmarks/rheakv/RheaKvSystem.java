package io.github.reactiveraft.benchmarks.rheakv;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rhea.client.DefaultRheaKVStore;
import com.alipay.sofa.jraft.rhea.options.BatchingOptions;
import com.alipay.sofa.jraft.rhea.options.PlacementDriverOptions;
import com.alipay.sofa.jraft.rhea.options.RegionRouteTableOptions;
import com.alipay.sofa.jraft.rhea.options.RheaKVStoreOptions;
import com.alipay.sofa.jraft.rhea.options.RocksDBOptions;
import com.alipay.sofa.jraft.rhea.options.StoreEngineOptions;
import io.github.reactiveraft.benchmarks.rivals.BoltLimits;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.Completion;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RowCaller;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * RheaKV with one region on RocksDB. As with our tables, only the Raft log is synced, and the store has no log of its
 * own. Reads use the read index, not a lease. Its client joins concurrent calls into batches.
 */
final class RheaKvSystem implements MeasuredSystem<RunningMember, Caller> {

    private static final long REGION = -1;

    /** By default 32 KiB, which would end a batch of these rows at a third of its 100 calls. */
    private static final int BATCH_BYTES = 256 << 10;

    @Override
    public RunningMember serve(MemberSpec member) {
        BoltLimits.raise();
        RocksDBOptions database = new RocksDBOptions();
        database.setDbPath(member.directory().resolve("db").toString());
        database.setSync(false);
        database.setDisableWAL(true);
        database.setFastSnapshot(true);
        database.setOpenStatisticsCollector(false);
        NodeOptions node = new NodeOptions();
        node.getRaftOptions().setSync(true);
        node.getRaftOptions().setOpenStatistics(false);
        // A full load on few processors must not cost it an election.
        node.setElectionTimeoutMs(5_000);
        StoreEngineOptions engine = new StoreEngineOptions();
        engine.setRocksDBOptions(database);
        engine.setCommonNodeOptions(node);
        engine.setRaftDataPath(member.directory().resolve("raft").toString());
        engine.setServerAddress(PeerId.parsePeer(member.address()).getEndpoint());
        RheaKVStoreOptions options = options(member.addresses());
        options.setStoreEngineOptions(engine);
        DefaultRheaKVStore store = start(options);
        return () -> store.isLeader(REGION);
    }

    @Override
    public Caller connect(ClientSpec client) {
        BoltLimits.raise();
        RheaKVStoreOptions options = options(client.addresses());
        RegionRouteTableOptions route = new RegionRouteTableOptions();
        route.setRegionId(REGION);
        route.setInitialServerList(options.getInitialServerList());
        options.getPlacementDriverOptions().setRegionRouteTableOptionsList(List.of(route));
        return new StoreCaller(start(options));
    }

    private static RheaKVStoreOptions options(List<String> addresses) {
        PlacementDriverOptions placement = new PlacementDriverOptions();
        placement.setFake(true);
        BatchingOptions batching = new BatchingOptions();
        batching.setAllowBatching(true);
        batching.setMaxWriteBytes(BATCH_BYTES);
        RheaKVStoreOptions options = new RheaKVStoreOptions();
        options.setClusterName("rows");
        options.setInitialServerList(String.join(",", addresses));
        options.setPlacementDriverOptions(placement);
        options.setBatchingOptions(batching);
        options.setOnlyLeaderRead(true);
        options.setFailoverRetries(2);
        return options;
    }

    private static DefaultRheaKVStore start(RheaKVStoreOptions options) {
        DefaultRheaKVStore store = new DefaultRheaKVStore();
        if (!store.init(options)) {
            throw new IllegalStateException("RheaKV does not start with " + options);
        }
        return store;
    }

    private static final class StoreCaller extends RowCaller {

        private final DefaultRheaKVStore store;

        StoreCaller(DefaultRheaKVStore store) {
            this.store = store;
        }

        @Override
        protected void put(String key, String value, Completion completion) {
            var unused = store.put(key, value.getBytes(StandardCharsets.US_ASCII))
                    .whenComplete((isDone, error) -> {
                        if (error == null && isDone) {
                            completion.done(0);
                        } else {
                            completion.failed(error == null ? new IllegalStateException("The put was refused") : error);
                        }
                    });
        }

        @Override
        protected void get(String key, Completion completion) {
            var unused = store.get(key, /* readOnlySafe= */ true).whenComplete((value, error) -> {
                if (error == null) {
                    completion.done(value == null ? 0 : value.length);
                } else {
                    completion.failed(error);
                }
            });
        }
    }
}
