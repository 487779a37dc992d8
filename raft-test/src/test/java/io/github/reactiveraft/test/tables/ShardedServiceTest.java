package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Event;
import io.github.reactiveraft.tables.Page;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A sharded service, as its clients see it. */
class ShardedServiceTest {

    record Add(String name) implements Command<Long> {}

    record Get(String name) implements Query<Long> {}

    record Names() implements Query<List<String>> {}

    record Browse() implements Query<Page<String, Long>> {}

    record Added(String name) {}

    private static final String IN_0 = "cy";
    private static final String IN_1 = "ann";
    private static final String IN_2 = "eve";
    private static final Duration SETTLING = Duration.ofSeconds(3);
    private static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);
    private static final DurableConsumer<Added> MAILER = DurableConsumer.of("mailer", Added.class);

    private static ShardClusters tally(RaftClusters clusters, int shardCount) {
        ShardClusters tally = new ShardClusters(
                clusters,
                Service.named("tally")
                        .shards(shardCount)
                        .table(TOTALS)
                        .consumer(MAILER)
                        .command(Add.class, (add, tx) -> {
                            tx.emit(new Added(add.name()));
                            return tx.put(
                                    TOTALS,
                                    add.name(),
                                    tx.get(TOTALS, add.name()).orElse(0L) + 1);
                        })
                        .query(
                                Get.class,
                                (get, view) -> view.get(TOTALS, get.name()).orElse(0L))
                        .query(
                                Names.class,
                                (names, view) -> view.scan(TOTALS, Range.all())
                                        .map(Row::key)
                                        .toList())
                        .query(Browse.class, (browse, view) -> view.page(TOTALS, Range.all(), 10))
                        .shardKey(Add.class, "name")
                        .shardKey(Get.class, "name")
                        .merge(
                                Names.class,
                                (names, all) ->
                                        all.stream().flatMap(List::stream).toList())
                        .build());
        List.of(IN_0, IN_1, IN_2).forEach(name -> add(tally, name, 1));
        return tally;
    }

    private static void add(ShardClusters tally, String name, int count) {
        tally.drive(Flux.range(0, count)
                        .flatMap(n -> tally.client.submit(new Add(name)), 16)
                        .then())
                .block();
    }

    private static <T> List<T> received(ShardClusters tally, Flux<T> stream) {
        return Objects.requireNonNull(tally.drive(
                        stream.take(SETTLING, tally.shards.get(0).scheduler()).collectList())
                .block());
    }

    private static List<Update<String, Long>> follow(ShardClusters tally, @Nullable String position) {
        return received(tally, tally.client.follow(TOTALS, Range.all(), position));
    }

    private static String lastPosition(List<Update<String, Long>> updates) {
        return updates.get(updates.size() - 1).position().orElseThrow();
    }

    private static void assertFullLoad(List<Update<String, Long>> updates) {
        assertThat(updates)
                .map(update -> update.kind() + (update.position().isPresent() ? " with a position" : ""))
                .containsExactly("RESET", "PUT", "PUT", "PUT", "SYNCED with a position");
    }

    @Seeds(1)
    void requestsGoToTheShardOfTheirKey(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        ServiceClient client = tally.client;
        Mono<Long> once = client.submit(new Add(IN_1));

        StepVerifier.create(tally.drive(once.then(once).then(client.read(new Get(IN_1)))))
                .expectNext(2L)
                .verifyComplete();
        StepVerifier.create(tally.drive(client.read(new Names())))
                .expectNext(List.of(IN_0, IN_1, IN_2))
                .verifyComplete();
        StepVerifier.create(tally.drive(client.shard(0).submit(new Add(IN_1))))
                .verifyError(RaftException.Rejected.class);
    }

    @Seeds(1)
    void pagesAndReadTokensNeedOneShard(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        ReadMode local = ReadMode.local(ReadToken.start());
        tally.advance(SETTLING);

        StepVerifier.create(tally.drive(tally.client.read(new Get(IN_1), local)))
                .verifyError(RaftException.Rejected.class);
        StepVerifier.create(tally.drive(tally.client.read(new Browse()))).verifyError(RaftException.Rejected.class);
        StepVerifier.create(tally.drive(tally.client.shardFor(IN_1).read(new Browse(), local)))
                .expectNext(new Page<>(List.of(new Row<>(IN_1, 1L)), Optional.empty()))
                .verifyComplete();
    }

    @Seeds(1)
    void unavailableShardFailsAFanOutAndDelaysSynced(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        var lost = tally.shards.get(1);
        lost.nodes().forEach(lost::crash);
        List<Update<String, Long>> updates = new ArrayList<>();
        tally.client.follow(TOTALS, Range.all()).take(5).subscribe(updates::add);

        StepVerifier.create(tally.drive(tally.client.read(new Names()))).verifyError(RaftException.Unavailable.class);
        StepVerifier.create(tally.drive(tally.client.read(new Get(IN_2))))
                .expectNext(1L)
                .verifyComplete();
        assertThat(updates).hasSize(3);

        lost.nodes().forEach(lost::restart);
        tally.advance(Duration.ofSeconds(15));
        assertFullLoad(updates);
    }

    @Seeds(1)
    void followContinuesAfterEachPosition(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        String synced = lastPosition(follow(tally, null));
        List.of(IN_0, IN_2).forEach(name -> add(tally, name, 2));

        List<Update<String, Long>> missed = follow(tally, synced);

        assertThat(missed).map(Update::key).containsExactlyInAnyOrder(IN_0, IN_0, IN_2, IN_2);
        for (int seen = 1; seen <= missed.size(); seen++) {
            assertThat(follow(tally, lastPosition(missed.subList(0, seen))))
                    .map(Update::json)
                    .containsExactlyInAnyOrderElementsOf(
                            missed.stream().skip(seen).map(Update::json).toList());
        }
    }

    @Seeds(1)
    void positionThatOneShardCannotContinueReloadsAll(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        String[] parts = lastPosition(follow(tally, null)).split("_", -1);

        for (String position : List.of("", "a_b_c", parts[0], String.join("_", parts[0], parts[2], parts[2]))) {
            assertFullLoad(follow(tally, position));
        }
    }

    @Seeds(1)
    void subscriberThatFallsBehindOneShardKeepsTheRowsOfTheOthers(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        Map<String, Long> copy = new TreeMap<>();

        StepVerifier.create(
                        tally.client
                                .follow(TOTALS, Range.all())
                                .doOnNext(update -> update.applyTo(copy))
                                .map(Update::kind),
                        5)
                .then(() -> tally.advance(SETTLING))
                .expectNextCount(5)
                .then(() -> add(tally, IN_1, 1_200))
                .thenRequest(Long.MAX_VALUE)
                .then(() -> tally.advance(SETTLING))
                .thenConsumeWhile(kind -> kind == Update.Kind.PUT)
                .expectNext(Update.Kind.RESET, Update.Kind.PUT, Update.Kind.PUT, Update.Kind.PUT, Update.Kind.SYNCED)
                .thenCancel()
                .verify(Duration.ofSeconds(60));

        assertThat(copy).isEqualTo(Map.of(IN_0, 1L, IN_1, 1_201L, IN_2, 1L));
    }

    @Seeds(1)
    void positionOfTheFirstEventCoversAllShards(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        List<Event<Added>> first = new ArrayList<>();
        tally.client.events(Added.class).take(1).subscribe(first::add);
        tally.advance(SETTLING);
        add(tally, IN_1, 1);
        tally.advance(SETTLING);
        List.of(IN_0, IN_2).forEach(name -> add(tally, name, 1));

        List<Event<Added>> later =
                received(tally, tally.client.events(Added.class, first.get(0).position()));

        assertThat(later).map(event -> event.value().name()).containsExactlyInAnyOrder(IN_0, IN_2);
        assertThat(received(tally, tally.client.events(Added.class, later.get(1).position())))
                .isEmpty();
        StepVerifier.create(
                        tally.drive(tally.client.events(Added.class, "1.2.3").next()))
                .verifyError(RaftException.ForeignPosition.class);
    }

    @Seeds(1)
    void consumerWorksForEachShardByItself(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 3);
        Map<String, String> ids = new TreeMap<>();

        received(
                tally,
                tally.client
                        .consume(MAILER, delivery -> {
                            ids.put(delivery.event().name(), delivery.id());
                            return Mono.never();
                        })
                        .flux());

        assertThat(ids).containsOnlyKeys(IN_0, IN_1, IN_2);
        assertThat(ids.get(IN_2)).endsWith("-s2");
    }

    @Seeds(1)
    void serviceWithOneShardTakesEveryRead(RaftClusters clusters) {
        ShardClusters tally = tally(clusters, 1);

        assertFullLoad(follow(tally, null));
        StepVerifier.create(tally.drive(tally.client.read(new Browse(), ReadMode.local(ReadToken.start()))))
                .assertNext(page -> assertThat(page.rows()).hasSize(3))
                .verifyComplete();
    }
}
