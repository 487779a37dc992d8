package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.chaos.Payments.Pay;
import io.github.reactiveraft.test.chaos.Payments.Receipt;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The clients of {@link Payments}. They check strict serializability: the final journal is the serial order, every
 * answer must agree with it, and an operation comes after all that were answered before it began.
 */
final class PaymentClients {

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final Duration OUTSIDE_TIMEOUT = Duration.ofSeconds(2);
    private static final int KEYED_ATTEMPT_COUNT = 3;
    private static final int BURST_COUNT = 16;

    private final ChaosPlan plan;
    private final SimCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;
    private final RandomGenerator random;
    private final Scheduler world;
    private final List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> outside;

    private final SortedMap<Long, Receipt> acknowledged = new TreeMap<>();
    private final SortedSet<Long> notDone = new TreeSet<>();
    /** What reads have shown. */
    private final List<Receipt> shown = new ArrayList<>();

    /** The highest number in any answer so far. Whatever begins now must come after it. */
    private long highestNumber;

    private long lastId;

    PaymentClients(ChaosPlan plan, SimCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster) {
        this.plan = plan;
        this.cluster = cluster;
        this.random = cluster.simulation().random("payments");
        this.world = cluster.simulation().scheduler();
        this.outside = List.of(
                RemoteClients.ofNodes(cluster, "c1", OUTSIDE_TIMEOUT),
                RemoteClients.ofNodes(cluster, "c2", OUTSIDE_TIMEOUT));
    }

    int operationCount() {
        return acknowledged.size() + notDone.size();
    }

    /** Pays several times at once, so that commands share batches. */
    Mono<Void> run(BooleanSupplier goesOn) {
        return Mono.defer(() -> Mono.delay(
                        Duration.ofMillis(
                                random.nextLong(1, 8 * plan.thinkTime().toMillis())),
                        world))
                .flatMapMany(due -> Flux.range(0, random.nextInt(1, 5)))
                .flatMap(each -> operation())
                .repeat(goesOn)
                .then();
    }

    private Publisher<?> operation() {
        int kind = random.nextInt(48);
        if (kind == 0) {
            // So many at once that a follower forwards them in batches.
            Mono<ServiceClient> through = any();
            return Flux.range(0, BURST_COUNT).flatMap(each -> pay(next(), through, false));
        }
        return kind < 8 ? readLatest() : kind < 22 ? payWithKey(next()) : pay(next(), any(), false);
    }

    private Mono<?> readLatest() {
        long known = highestNumber;
        return any().flatMap(client -> client.read(new Payments.Journal(Math.max(1, known))))
                .publishOn(world)
                .take(OUTSIDE_TIMEOUT, world)
                .doOnNext(page -> {
                    Finding.requireSafety(
                            known == 0 || !page.isEmpty(), () -> "A read lacks the earlier payment " + known);
                    page.forEach(receipt -> highestNumber = Math.max(highestNumber, receipt.number()));
                    shown.addAll(page);
                })
                .onErrorComplete(RaftException.class);
    }

    /** Pays through these members until that has succeeded. */
    Mono<Void> mustSucceed(IntPredicate members, boolean hasKey) {
        return Mono.defer(() -> pay(next(), member(members), hasKey))
                .repeatWhenEmpty(rounds -> rounds.delayElements(RETRY_PAUSE, world))
                .then();
    }

    /** Pays and reads once. A payment that its handler refuses or fails was served, too. */
    Mono<Void> probe(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> through) {
        ServiceClient client = ServiceClient.of(through, world);
        Pay pay = next();
        return client.submit(pay)
                .publishOn(world)
                .doOnNext(receipt -> onAcknowledged(pay, receipt))
                .doOnError(failure -> onFailed(pay, failure, false))
                .onErrorComplete(failure -> failure instanceof Refusal || failure instanceof HandlerException)
                .then(client.read(new Payments.Journal(lastId)))
                .then();
    }

    private Pay next() {
        return new Pay(++lastId, random.nextInt(plan.keyCount()), random.nextInt(4) == 0 ? random.nextInt(8) : 0);
    }

    /** Several processes send the same command, at once or later. */
    private Flux<Receipt> payWithKey(Pay pay) {
        return Flux.range(0, KEYED_ATTEMPT_COUNT)
                .flatMap(attempt ->
                        Mono.delay(Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(1_000)), world))
                .flatMap(due -> pay(pay, any(), true));
    }

    /** Empty if it has not succeeded. */
    private Mono<Receipt> pay(Pay pay, Mono<ServiceClient> through, boolean hasKey) {
        long known = highestNumber;
        return through.flatMap(client -> hasKey ? withKey(client, pay) : client.submit(pay))
                .publishOn(world)
                .take(Duration.ofMillis(random.nextLong(1_000, 8_000)), world)
                .doOnNext(receipt -> Finding.requireSafety(
                        hasKey || receipt.number() > known, () -> receipt + " was begun after payment " + known))
                .doOnNext(receipt -> onAcknowledged(pay, receipt))
                .doOnError(failure -> onFailed(pay, failure, hasKey))
                .onErrorComplete(failure -> failure instanceof RaftException
                        || failure instanceof Refusal
                        || failure instanceof HandlerException);
    }

    private static Mono<Receipt> withKey(ServiceClient client, Pay pay) {
        String key = "key " + pay.id();
        return pay.id() % 2 == 0
                ? client.submit(pay, key)
                : client.withIdempotencyKey(key).submit(pay);
    }

    private void onAcknowledged(Pay pay, Receipt receipt) {
        highestNumber = Math.max(highestNumber, receipt.number());
        Receipt first = acknowledged.computeIfAbsent(pay.id(), id -> receipt);
        Finding.requireSafety(receipt.id() == pay.id(), () -> pay + " was answered with " + receipt);
        Finding.requireSafety(
                first.equals(receipt), () -> "One key was answered with " + first + " and with " + receipt);
    }

    /** Of the failures under a key, only a refusal is kept, and so tells something about the other attempts. */
    private void onFailed(Pay pay, Throwable failure, boolean hasKey) {
        boolean hasFailed = failure instanceof HandlerException
                || (failure instanceof RaftException known && known.isDefinitelyNotDone());
        if (failure instanceof Refusal refusal) {
            Finding.requireSafety(
                    refusal.reason(Refusal.KeyReused.class).isEmpty(), () -> pay + " is taken for another one");
            notDone.add(pay.id());
        } else if (hasFailed && !hasKey) {
            notDone.add(pay.id());
        }
    }

    private Mono<ServiceClient> any() {
        return random.nextBoolean()
                ? member(node -> true)
                : Mono.just(ServiceClient.of(outside.get(random.nextInt(outside.size())), world));
    }

    /** The client in a random node; empty if that is down or no member. */
    private Mono<ServiceClient> member(IntPredicate isUsable) {
        int node = random.nextInt(cluster.size());
        return Mono.justOrEmpty(cluster.node(node))
                .filter(up -> isUsable.test(node) && !cluster.checks().isOutside(cluster.id(node)))
                .map(up -> ServiceClient.of(up, world));
    }

    /** Reads the whole journal from a member, and checks it. */
    Mono<Void> judge(int member) {
        ServiceClient client = ServiceClient.of(cluster.node(member).orElseThrow(), world);
        return client.read(new Payments.Journal(1))
                .expand(page -> page.isEmpty()
                        ? Mono.empty()
                        : client.read(
                                new Payments.Journal(page.get(page.size() - 1).number() + 1)))
                .flatMapIterable(page -> page)
                .collectList()
                .doOnNext(this::judge)
                .then();
    }

    private void judge(List<Receipt> journal) {
        Map<Long, Receipt> byId = new TreeMap<>();
        Map<Integer, Long> balances = new TreeMap<>();
        Map<Integer, Long> marks = new TreeMap<>();
        long markedCount = 0;
        for (Receipt receipt : journal) {
            Finding.requireSafety(
                    byId.put(receipt.id(), receipt) == null, () -> "A payment was made twice: " + receipt);
            Finding.requireSafety(
                    !notDone.contains(receipt.id()), () -> "A payment has failed, but was made: " + receipt);
            Finding.requireSafety(
                    receipt.number() == byId.size()
                            && receipt.balance() == balances.merge(receipt.account(), receipt.amount(), Long::sum),
                    () -> receipt + " does not follow from the payments before it");
            if (receipt.marks() > 0) {
                Finding.requireSafety(
                        receipt.marks() == marks.merge(receipt.account(), 1L, Long::sum)
                                && receipt.markedCount() == ++markedCount,
                        () -> "An earlier release has lost an added field or row before " + receipt);
            }
        }
        shown.forEach(receipt -> Finding.requireSafety(
                receipt.equals(byId.get(receipt.id())),
                () -> "A read has shown " + receipt + ", but the journal has " + byId.get(receipt.id())));
        acknowledged.forEach((id, receipt) -> Finding.requireSafety(
                receipt.equals(byId.get(id)),
                () -> receipt + " was acknowledged, but the journal has " + byId.get(id)));
    }
}
