package io.github.reactiveraft.system.hosts;

import static io.github.reactiveraft.system.hosts.LocalHosts.await;
import static io.github.reactiveraft.system.hosts.LocalHosts.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class ShardsOnHostsTest {

    record Add(long key) implements Command<Long> {}

    record Sum() implements Query<Long> {}

    private static final int KEY_COUNT = 20;
    private static final Table<Long, Long> TOTALS = Table.of("totals", Long.class, Long.class);
    private static final Service TALLY = Service.named("tally")
            .shards(4)
            .table(TOTALS)
            .command(
                    Add.class,
                    (add, tx) ->
                            tx.put(TOTALS, add.key(), tx.get(TOTALS, add.key()).orElse(0L) + 1))
            .shardKey(Add.class, "key")
            .query(Sum.class, (sum, view) -> view.values(TOTALS, Range.all()).reduce(0L, Long::sum))
            .merge(Sum.class, (sum, parts) -> parts.stream().reduce(0L, Long::sum))
            .build();

    private static void addToEachKey(ServiceClient tally) {
        await(Flux.range(0, KEY_COUNT).flatMap(key -> tally.submit(new Add(key))));
    }

    @Test
    void positionContinuesInAnotherClientAfterAHostHasStopped(@TempDir Path root) {
        try (LocalHosts hosts = new LocalHosts(root, server -> server.kind(TALLY.name(), TALLY::machineFor))) {
            await(hosts.admin.createGroup(TALLY.groupSpec()));
            ServiceClient remote = TALLY.client(hosts.client);
            ServiceClient local = TALLY.client(hosts.host(2));
            addToEachKey(remote);
            String position = value(remote.follow(TOTALS, Range.all())
                    .flatMap(update -> Mono.justOrEmpty(update.position()))
                    .next());

            hosts.stop(1);
            addToEachKey(remote);

            assertThat(value(local.follow(TOTALS, Range.all(), position)
                                    .take(KEY_COUNT)
                                    .collectMap(Update::key, Update::value))
                            .values())
                    .hasSize(KEY_COUNT)
                    .containsOnly(2L);
            for (ServiceClient client : List.of(local, remote)) {
                StepVerifier.create(client.shard((TALLY.shardOf(0) + 1) % TALLY.shards())
                                .submit(new Add(0)))
                        .expectError(RaftException.Rejected.class)
                        .verify(LocalHosts.TIMEOUT);
                assertThat(value(client.read(new Sum()))).isEqualTo(2 * KEY_COUNT);
            }
        }
    }
}
