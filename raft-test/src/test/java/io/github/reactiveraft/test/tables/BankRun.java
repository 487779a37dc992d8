package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.ServiceClusters;
import io.github.reactiveraft.test.history.CounterInput;
import io.github.reactiveraft.test.history.CounterModel;
import io.github.reactiveraft.test.history.History;
import io.github.reactiveraft.test.history.LinearizabilityChecker;
import io.github.reactiveraft.test.history.Verdict;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.tables.Bank.Entry;
import io.github.reactiveraft.test.tables.Bank.Written;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One seed of {@link ServiceChaosTest}: the clients of a {@link Bank}, and what they must never see. */
final class BankRun {

    private static final Duration CHAOS = Duration.ofSeconds(30);

    /** Only these are in the history. They never expire, and each page of a follower has one. */
    private static final List<Integer> COUNTERS = List.of(0, 800, 1_400, 2_200);

    private static final List<Integer> RENTED =
            Bank.IDS.stream().filter(id -> !COUNTERS.contains(id)).toList();

    private final RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;
    private final RandomGenerator random;
    private final List<Integer> fillers;
    private final History<CounterInput, Long> history = new History<>();
    private final List<BankFollower> followers =
            List.of(new BankFollower(0, 9_999), new BankFollower(150, 1_500), new BankFollower(1_400, 1_601));
    private final Map<Long, String> deliveryIds = new HashMap<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final Set<Object> working = new HashSet<>();
    private final List<String> overlaps = new ArrayList<>();
    private boolean isCalm;
    private long mailedUpTo;
    private long heardUpTo;
    private @Nullable String eventPosition;

    BankRun(RaftClusters clusters) {
        random = new SplittableRandom(clusters.seed());
        fillers = clusters.seed() % 3 == 0 ? Bank.FILLERS : List.of();
        int watchBytes = List.of(1 << 10, 8 << 10, 1 << 20).get(random.nextInt(3));
        cluster = clusters.simulated(
                Bank.FIRST::machine,
                spec -> spec.wrongClocks()
                        .snapshots(new SnapshotPolicy(40, Long.MAX_VALUE, 5))
                        .settings(settings ->
                                settings.limits(RaftLimits.defaults().withWatchBytes(watchBytes))));
    }

    void run() {
        ServiceClient auditor = ServiceClusters.client(cluster, "auditor");
        // No member may be upgraded before the first command: a new cluster takes the schema of its first leader.
        auditor.submit(fillers.isEmpty() ? new Bank.Close(RENTED.get(0)) : new Bank.Fill())
                .block();
        cluster.network(NetworkModel.unreliable());
        Disposable listeners = listeners().subscribe(next -> {}, failures::add);
        Flux<?> clients = Flux.range(1, 4).flatMap(number -> use("c" + number));

        BankImport cards = new BankImport();
        Disposable importing = cards.run(
                        cluster.backgroundClient("importer"), Mono.delay(Duration.ofMillis(1_500), cluster.scheduler()))
                .subscribe(none -> {}, failures::add);

        cluster.drive(clients.takeUntilOther(Mono.when(cluster.chaos(CHAOS), upgrade())))
                .blockLast();
        isCalm = true;
        cluster.network(NetworkModel.reliable());
        cluster.advance(Duration.ofSeconds(15));
        List<Row<Long, Entry>> journal = auditor.read(new Bank.Journal(Optional.empty()))
                .expand(page -> page.next().isEmpty() ? Mono.empty() : auditor.read(new Bank.Journal(page.next())))
                .flatMapIterable(page -> page.rows())
                .collectList()
                .blockOptional()
                .orElseThrow();
        for (int second = 0; second < 60 && mailedUpTo < journal.size(); second++) {
            cluster.advance(Duration.ofSeconds(1));
        }
        listeners.dispose();
        importing.dispose();
        cards.run(cluster.client("finisher"), Mono.empty()).block();
        cards.check(auditor);

        assertThat(failures).isEmpty();
        // After a stop of all members, the log's time follows a wall clock. If that is ahead, a lease ends early.
        Instant end = auditor.read(new Bank.Now()).block();
        if (Duration.between(journal.get(0).value().time(), end).compareTo(cluster.elapsed()) <= 0) {
            assertThat(overlaps).as("when two workers were at work").isEmpty();
        }
        assertThat(new LinearizabilityChecker<>(new CounterModel()).check(history.operations()))
                .matches(Verdict::isLinearizable, "linearizable");
        followers.forEach(follower -> follower.check(fillers, journal));
        assertThat(mailedUpTo)
                .as("the last event that the consumer got")
                .isPositive()
                .isEqualTo(journal.size());
        assertThat(auditor.read(new Bank.Audit()).block()).isEmpty();
        assertThat(auditor.read(new Bank.Levels()).block())
                .as("levels after the migration")
                .containsExactly(1);
    }

    /** All members get the second release, but the last one holds it. They all go back, and then forward for good. */
    private Mono<Void> upgrade() {
        List<Service> releases = new ArrayList<>(List.of(Bank.SECOND, Bank.SECOND, Bank.SECOND_HELD));
        releases.addAll(Collections.nCopies(3, Bank.FIRST));
        releases.addAll(Collections.nCopies(3, Bank.SECOND));
        return Flux.range(0, releases.size())
                .concatMap(step -> pause(5_000)
                        .doOnNext(due -> ServiceClusters.deploy(cluster.node(step % 3 + 1), releases.get(step))))
                .then();
    }

    private Flux<?> use(String name) {
        ServiceClient bank = ServiceClusters.backgroundClient(cluster, name);
        return pause(200)
                .flatMap(due -> call(name, bank))
                .onErrorComplete(BankRun::isOutage)
                .repeat();
    }

    private static boolean isOutage(Throwable failure) {
        return failure instanceof RaftException && !(failure instanceof RaftException.Rejected);
    }

    private Mono<?> call(String name, ServiceClient bank) {
        int counter = COUNTERS.get(random.nextInt(COUNTERS.size()));
        int rented = RENTED.get(random.nextInt(RENTED.size()));
        int number = 1 + random.nextInt(3_000);
        return switch (random.nextInt(11)) {
            case 0, 1, 2 ->
                recorded(name, counter, new CounterInput.Add(number), bank.submit(new Bank.Add(counter, number)));
            case 3 -> recorded(name, counter, new CounterInput.Read(), bank.read(new Bank.Balance(counter)));
            case 4 -> failing(bank, new Bank.Fail(counter, true), Refusal.class);
            case 5 -> failing(bank, new Bank.Fail(counter, false), HandlerException.class);
            case 6, 7 ->
                bank.submit(new Bank.Rent(rented, name, "badge " + random.nextInt(4), number))
                        .onErrorComplete(failure -> failure instanceof Refusal refusal
                                && refusal.reason(Refusal.Duplicate.class).isPresent());
            case 8 -> bank.submit(random.nextBoolean() ? new Bank.Close(rented) : new Bank.Remind(rented, number));
            default ->
                bank.read(new Bank.Audit())
                        .doOnNext(problems -> assertThat(problems).isEmpty());
        };
    }

    private static Mono<?> failing(ServiceClient bank, Command<Void> command, Class<? extends Throwable> expected) {
        return bank.submit(command)
                .then(Mono.error(() -> new AssertionError(command + " has succeeded")))
                .onErrorComplete(expected);
    }

    private Mono<Long> recorded(String name, int id, CounterInput input, Mono<Long> operation) {
        int handle =
                history.invoke(name, "account " + id, input, cluster.elapsed().toNanos());
        return operation
                .doOnNext(balance ->
                        history.complete(handle, balance, cluster.elapsed().toNanos()))
                .doOnError(RaftException.class, failure -> {
                    if (failure.isDefinitelyNotDone()) {
                        history.neverHappened(handle);
                    }
                });
    }

    private Flux<?> listeners() {
        List<Publisher<?>> all = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ServiceClient bank = ServiceClusters.backgroundClient(cluster, "listener" + i);
            all.add(followers.get(i).follow(bank, random, cluster.scheduler(), () -> isCalm));
            // A worker that is cancelled stands for a process that dies.
            all.add(bank.consume(Bank.MAILER, this::mail)
                    .takeUntilOther(pause(40_000).flatMap(due -> isCalm ? Mono.never() : Mono.just(due)))
                    .repeat());
        }
        all.add(subscribe(ServiceClusters.backgroundClient(cluster, "subscriber")));
        return Flux.merge(all);
    }

    /** Events come without gaps or repetitions, also across a resumption, unless the subscriber is told of a gap. */
    private Flux<?> subscribe(ServiceClient bank) {
        return Flux.defer(() -> bank.events(Written.class, eventPosition))
                .doOnNext(event -> {
                    long stamp = event.value().stamp();
                    assertThat(stamp)
                            .as("the event after %d", heardUpTo)
                            .isBetween(heardUpTo + 1, eventPosition == null ? Long.MAX_VALUE : heardUpTo + 1);
                    heardUpTo = stamp;
                    eventPosition = event.position();
                })
                .take(20)
                .doOnError(RaftException.Compacted.class, gap -> eventPosition = null)
                .onErrorComplete(RaftException.Compacted.class)
                .repeatWhen(ends -> ends.concatMap(end -> pause(2_000)));
    }

    /** The worker would try again after an exception, so what is wrong goes to the list. */
    private Mono<?> mail(Delivery<Written> delivery) {
        long stamp = delivery.event().stamp();
        Object attempt = new Object();
        working.add(attempt);
        if (working.size() > 1) {
            overlaps.add("event " + stamp + " at " + cluster.elapsed());
        }
        require(stamp <= mailedUpTo + 1, "Event " + stamp + " comes before event " + (mailedUpTo + 1) + " is done");
        require(
                deliveryIds.computeIfAbsent(stamp, first -> delivery.id()).equals(delivery.id()),
                "Event " + stamp + " comes again with another id");
        int luck = isCalm ? 99 : random.nextInt(100);
        return pause(luck == 0 ? 20_000 : 20)
                .flatMap(due -> luck == 1 ? Mono.error(new IllegalStateException("no mail today")) : Mono.just(due))
                .doOnNext(done -> mailedUpTo = Math.max(mailedUpTo, stamp))
                .then()
                .doOnTerminate(() -> working.remove(attempt))
                .doOnCancel(() -> working.remove(attempt));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            failures.add(new AssertionError(otherwise + " at " + cluster.elapsed()));
        }
    }

    private Mono<Long> pause(int longestMillis) {
        return Mono.defer(() -> Mono.delay(Duration.ofMillis(1 + random.nextInt(longestMillis)), cluster.scheduler()));
    }
}
