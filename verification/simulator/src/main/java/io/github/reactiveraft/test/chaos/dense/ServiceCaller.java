package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.chaos.dense.ChainService.Extend;
import io.github.reactiveraft.test.chaos.dense.ChainService.Extra;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One process that uses the {@link ChainService}, and runs a worker of its consumer. */
final class ServiceCaller implements Workload.Application {
    private static final int KEYED_ATTEMPT_COUNT = 2;

    private final Callers callers;
    private final Ledger ledger;
    private final ServiceClient client;

    ServiceCaller(Callers callers, Ledger ledger, ServiceClient client) {
        this.callers = callers;
        this.ledger = ledger;
        this.client = client;
    }

    @Override
    public Mono<?> operate() {
        int chain = anyChain();
        int kind = callers.random().nextInt(100);
        if (kind < 20) {
            return read(chain);
        }
        Extend command = new Extend(chain, ledger.newId(), anyExtra(), callers.paddingLength());
        return kind < 30 ? submitWithKey(command) : submit(command);
    }

    private int anyChain() {
        return callers.random().nextInt(ledger.chainCount());
    }

    private Extra anyExtra() {
        return callers.oneIn(8) ? DensePlan.any(callers.random(), Extra.values()) : Extra.NOTHING;
    }

    private Mono<Link> submit(Extend command) {
        long length = ledger.length(command.chain());
        return judged(
                command,
                length,
                callers.impatiently(client.submit(command))
                        .doOnError(
                                failure -> Callers.isDefinite(failure) || failure instanceof HandlerException,
                                failure -> ledger.onNotDone(command.id(), failure)));
    }

    /** Of the failures under a key, only a refusal tells anything about the other attempts. */
    private Mono<?> submitWithKey(Extend command) {
        long length = ledger.length(command.chain());
        return Flux.range(0, KEYED_ATTEMPT_COUNT)
                .flatMap(attempt ->
                        Mono.delay(Duration.ofMillis(attempt * callers.random().nextLong(500)), callers.timers()))
                .flatMap(due -> judged(
                        command,
                        length,
                        callers.impatiently(Mono.defer(() -> client.submit(command, "key " + command.id())))))
                .then();
    }

    private Mono<Link> judged(Extend command, long length, Mono<Link> call) {
        return call.doOnNext(link -> ledger.onResult(command.id(), link, length))
                .doOnError(Refusal.class, refusal -> onRefusal(command, refusal, length))
                .onErrorComplete(failure -> Callers.mayHappen(failure)
                        || failure instanceof Refusal
                        || failure instanceof HandlerException
                        || (failure instanceof RaftException.Rejected && command.extra() == Extra.INVALID));
    }

    private void onRefusal(Extend command, Refusal refusal, long length) {
        ledger.onNotDone(command.id(), refusal);
        Link head = refusal.reason(ChainService.Declined.class)
                .orElseThrow(() -> Finding.safety(command + " is refused with " + refusal))
                .head();
        ledger.onSeen("A refusal shows", head, length);
    }

    private Mono<Link> read(int chain) {
        long length = ledger.length(chain);
        return callers.impatiently(client.read(new ChainService.GetHead(chain)))
                .doOnNext(link -> ledger.onSeen("A linearizable read shows", link, length))
                .onErrorComplete(failure -> Callers.mayHappen(failure) || failure instanceof HandlerException);
    }

    @Override
    public Mono<?> probe() {
        return Flux.range(0, ledger.chainCount())
                .concatMap(chain -> submit(new Extend(chain, ledger.newId(), Extra.NOTHING, 0))
                        .flatMap(done -> read(chain)))
                .skip(ledger.chainCount() - 1L)
                .next();
    }

    @Override
    public Mono<Void> background() {
        return callers.forEver(this::work).and(callers.forEver(callers.oneIn(2) ? this::events : this::heads));
    }

    /** A worker stops now and then, so that another one takes over. */
    private Mono<Void> work() {
        Mono<Void> work = client.consume(ChainService.COPIER, DensePlan.any(callers.random(), 4, 64), this::copy);
        Duration life = Duration.ofMillis(callers.random().nextLong(2_000, 20_000));
        return callers.oneIn(2)
                ? work.take(life, callers.timers())
                : work.or(Mono.delay(life, callers.timers()).then(client.stopWorkers(Duration.ofSeconds(5))));
    }

    private Mono<Link> copy(Delivery<ChainService.Booked> delivery) {
        Link source = delivery.event().link();
        Extend copy = new Extend(
                (source.chain() + 1) % ledger.chainCount(), source.id() + ChainService.BY_WORKER, Extra.NOTHING, 0);
        return DurableConsumer.blocking(() -> callProvider(source))
                .then(client.submit(copy, delivery.id()))
                .doOnNext(link -> inEffect(() -> ledger.onResult(copy.id(), link, 0)));
    }

    private Link callProvider(Link source) {
        inEffect(() -> ledger.onSeen("An effect gets", source, 1));
        callers.simulation()
                .spend(Duration.ofMillis(
                        callers.oneIn(50) ? 2_500 : callers.random().nextInt(40)));
        if (callers.oneIn(30)) {
            throw new IllegalStateException("The provider is down");
        }
        return source;
    }

    /** A worker would take a finding for a failed effect, and try again. */
    private void inEffect(Runnable check) {
        try {
            check.run();
        } catch (Finding finding) {
            callers.simulation().fail(finding);
        }
    }

    private Flux<?> events() {
        Map<Integer, Link> latest = new TreeMap<>();
        return client.events(ChainService.Extended.class)
                .map(event -> event.value().link())
                .doOnNext(link -> {
                    ledger.onSeen("An event is", link, 1);
                    Link before = latest.put(link.chain(), link);
                    Finding.requireSafety(
                            before == null || link.number() == before.number() + 1,
                            () -> "The event of " + link + " follows " + before);
                });
    }

    private Flux<?> heads() {
        Map<Integer, Long> latest = new TreeMap<>();
        return client.follow(ChainService.HEADS, Range.all())
                .filter(update -> update.kind() == Update.Kind.PUT)
                .map(Update::value)
                .doOnNext(link -> {
                    ledger.onSeen("A followed table has", link, latest.getOrDefault(link.chain(), 1L));
                    latest.put(link.chain(), link.number());
                });
    }
}
