package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.subscriber.TestSubscriber;

/** A service on a simulated cluster, as its clients see it. */
class ServiceClusterTest {

    record Key(String show, int seat) {}

    record Seat(String customer) {}

    record Taken(Key key, String by) {}

    record Held(Key key) {}

    record Hold(String show, int seat, String customer) implements Command<Seat> {}

    record Note(int seat, String text) implements Command<Void> {}

    record Crash(int seat) implements Command<Void> {}

    record SeatsOf(String customer) implements Query<List<Row<Key, Seat>>> {}

    static final Table<Key, Seat> SEATS = Table.of("seats", Key.class, Seat.class);
    static final Table<Integer, String> NOTES = Table.of("notes", Integer.class, String.class);
    static final Index<Key, Seat> BY_CUSTOMER = SEATS.index("customer");
    static final DurableConsumer<Held> MAILER = DurableConsumer.of("mailer", Held.class);

    static final Service SERVICE = Service.named("seats")
            .table(BY_CUSTOMER, NOTES)
            .refusal(Taken.class)
            .consumer(MAILER)
            .validate(Hold.class, hold -> {
                if (hold.seat() < 1) {
                    throw new IllegalArgumentException("Seats begin at 1");
                }
            })
            .command(Hold.class, (hold, tx) -> {
                Key key = new Key(hold.show(), hold.seat());
                tx.get(SEATS, key).ifPresent(seat -> {
                    throw new Refusal(new Taken(key, seat.customer()));
                });
                tx.emit(new Held(key));
                return tx.put(SEATS, key, new Seat(hold.customer()), Duration.ofMinutes(1));
            })
            .voidCommand(Note.class, (note, tx) -> tx.put(NOTES, note.seat(), note.text()))
            .voidCommand(Crash.class, (crash, tx) -> {
                tx.put(SEATS, new Key("hamlet", crash.seat()), new Seat("nobody"));
                throw new ArithmeticException("a bug");
            })
            .query(
                    SeatsOf.class,
                    (query, view) -> view.scan(BY_CUSTOMER, Range.prefix(query.customer()))
                            .toList())
            .build();

    private static ServiceClient client(RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster) {
        return ServiceClient.of(cluster.backgroundClient("c1"), cluster.scheduler());
    }

    @Seeds(2)
    void failuresReachTheCallerAndTheClusterGoesOn(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = ServiceClient.of(cluster.client("c1"), cluster.scheduler());

        StepVerifier.create(seats.submit(new Hold("hamlet", 1, "ann")))
                .expectNext(new Seat("ann"))
                .verifyComplete();
        StepVerifier.create(seats.submit(new Hold("hamlet", 1, "bob")))
                .verifyErrorSatisfies(error -> assertThat(((Refusal) error).reason(Taken.class))
                        .contains(new Taken(new Key("hamlet", 1), "ann")));
        StepVerifier.create(seats.submit(new Crash(2))).verifyError(HandlerException.class);
        StepVerifier.create(seats.submit(new Hold("hamlet", 0, "bob")))
                .verifyErrorSatisfies(error -> assertThat(error)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("Seats begin at 1"));
        StepVerifier.create(cluster.submit(ServiceMessage.of("{\"Hold\":{\"show\":\"hamlet\",\"seat\":3}}")))
                .verifyErrorMessage("Hold.customer: the field is missing");

        StepVerifier.create(seats.read(new SeatsOf("nobody")))
                .expectNext(List.of())
                .verifyComplete();
        StepVerifier.create(seats.read(new SeatsOf("ann")))
                .expectNext(List.of(new Row<>(new Key("hamlet", 1), new Seat("ann"))))
                .verifyComplete();
    }

    @Seeds(2)
    void followerGetsRowsThenChangesAcrossAFailOver(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = client(cluster);
        List<String> updates = new ArrayList<>();
        cluster.drive(seats.submit(new Hold("hamlet", 1, "ann"))).block();

        seats.follow(SEATS, Range.prefix("hamlet")).subscribe(update -> updates.add(update.json()));
        cluster.advance(Duration.ofSeconds(1));
        cluster.crash(cluster.leader());
        cluster.drive(seats.submit(new Hold("lear", 1, "bob")).then(seats.submit(new Hold("hamlet", 2, "bob"))))
                .block();
        cluster.advance(Duration.ofSeconds(70));

        assertThat(updates)
                .map(json -> json.replace('"', '\''))
                .containsExactly(
                        "{'kind':'reset'}",
                        "{'kind':'put','key':{'seat':1,'show':'hamlet'},'value':{'customer':'ann'}}",
                        "{'kind':'synced'}",
                        "{'kind':'put','key':{'seat':2,'show':'hamlet'},'value':{'customer':'bob'}}",
                        "{'kind':'remove','key':{'seat':1,'show':'hamlet'},'expired':true}",
                        "{'kind':'remove','key':{'seat':2,'show':'hamlet'},'expired':true}");
    }

    @Seeds(1)
    void slowFollowerOfAQuietRangeIsNotResetByOtherRows(RaftClusters clusters) {
        var cluster = clusters.simulated(
                SERVICE::machine,
                spec -> spec.settings(
                        settings -> settings.limits(RaftLimits.defaults().withWatchBytes(64 << 10))));
        ServiceClient seats = client(cluster);
        List<Update.Kind> kinds = new ArrayList<>();
        cluster.drive(Flux.range(1, 5).concatMap(seat -> seats.submit(new Hold("hamlet", seat, "ann"))))
                .blockLast();

        seats.follow(SEATS, Range.prefix("hamlet"))
                .concatMap(
                        update -> Mono.delay(Duration.ofSeconds(2), cluster.scheduler())
                                .thenReturn(update.kind()),
                        0)
                .subscribe(kinds::add);
        cluster.drive(Flux.range(1, 500).concatMap(seat -> seats.submit(new Hold("lear", seat, "bob"))))
                .blockLast();
        cluster.advance(Duration.ofSeconds(20));

        assertThat(kinds).hasSize(7).containsOnlyOnce(Update.Kind.RESET).endsWith(Update.Kind.SYNCED);
    }

    @Seeds(1)
    void pausedFollowerTakesFewLargeChangesAndMissesNone(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = client(cluster);
        RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node = cluster.awaitLeader()
                .map(leader -> leader.raft().orElseThrow())
                .blockOptional()
                .orElseThrow();
        TestSubscriber<Update<Integer, String>> paused =
                TestSubscriber.builder().initialRequest(2).build();
        ServiceClient.of(node, cluster.scheduler()).follow(NOTES, Range.all()).subscribe(paused);
        cluster.advance(Duration.ofSeconds(1));
        NodeMetrics metrics = node.measure(new NodeMetrics.Listener() {}).orElseThrow();
        assertThat(metrics.watcherCount()).isOne();

        String large = "x".repeat(900 << 10);
        cluster.drive(Flux.range(1, 12).concatMap(seat -> seats.submit(new Note(seat, large))))
                .blockLast();
        cluster.advance(Duration.ofSeconds(1));
        assertThat(metrics.watcherCount())
                .as("the watch is cancelled while 8 MiB wait")
                .isZero();

        paused.request(Long.MAX_VALUE);
        cluster.advance(Duration.ofSeconds(1));
        assertThat(paused.getReceivedOnNext()).hasSize(2 + 12);
    }

    @Seeds(1)
    void onErrorContinueOfTheWorkerAcknowledgesNoFailedEffect(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = client(cluster);
        List<String> attempts = new ArrayList<>();
        cluster.drive(seats.submit(new Hold("hamlet", 1, "ann"))).block();

        seats.consume(
                        MAILER,
                        delivery ->
                                Flux.just(delivery.id()).doOnNext(attempts::add).map(Integer::parseInt))
                .onErrorContinue((failure, value) -> {})
                .subscribe();
        cluster.advance(Duration.ofSeconds(2));

        assertThat(attempts).hasSizeGreaterThan(1).containsOnly(attempts.get(0));
    }

    @Seeds(2)
    void cancelledWorkerHandsOverWhenItsEffectReturnsAndRepeatsNoEarlierOne(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = client(cluster);
        List<Integer> mailed = new ArrayList<>();
        cluster.drive(Flux.range(1, 3).concatMap(seat -> seats.submit(new Hold("hamlet", seat, "ann"))))
                .blockLast();
        Function<Delivery<Held>, Mono<Void>> mail = delivery ->
                Mono.fromRunnable(() -> mailed.add(delivery.event().key().seat()));
        Mono<Long> slow = Mono.delay(Duration.ofMillis(1_500), cluster.scheduler());
        Disposable first = seats.consume(MAILER, delivery -> mailed.size() < 2 ? mail.apply(delivery) : slow)
                .subscribe();
        cluster.advance(Duration.ofSeconds(1));

        first.dispose();
        seats.consume(MAILER, mail).subscribe();
        cluster.advance(Duration.ofSeconds(2));

        assertThat(mailed).containsExactly(1, 2, 3);
    }

    @Seeds(2)
    void consumerGetsTheEventsFromBeforeItStarted(RaftClusters clusters) {
        var cluster = clusters.simulated(SERVICE::machine);
        ServiceClient seats = client(cluster);
        List<Integer> mailed = new ArrayList<>();
        cluster.drive(seats.submit(new Hold("hamlet", 1, "ann"))).block();

        seats.consume(
                        MAILER,
                        delivery -> Mono.fromRunnable(
                                () -> mailed.add(delivery.event().key().seat())))
                .subscribe();
        cluster.drive(seats.submit(new Hold("hamlet", 2, "ann"))).block();
        cluster.advance(Duration.ofSeconds(20));

        assertThat(mailed).containsExactly(1, 2);
    }
}
