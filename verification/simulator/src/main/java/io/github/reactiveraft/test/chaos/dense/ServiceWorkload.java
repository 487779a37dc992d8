package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.Calls;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.load.Application;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The {@link ChainService} on one group or on several shards. Each timer must fire once, and the workers copy each
 * booking to the next chain, which must happen once, and in the order of its account.
 */
final class ServiceWorkload implements Workload {
    private final Callers callers;
    private final Ledger ledger;
    private final Service service;

    /** The ids of the commands that timers and workers have yet to send. */
    private final SortedSet<Long> owed = new TreeSet<>();

    /** For each account, the ids of the copies that are owed, in their order. */
    private final Map<Integer, Deque<Long>> copies = new TreeMap<>();

    private final Map<Long, Integer> accountsOfCopies = new TreeMap<>();
    private int notInstalledCount;

    ServiceWorkload(Callers callers, int shardCount) {
        this.callers = callers;
        this.ledger = new Ledger(shardCount == 1 ? callers.random().nextInt(1, 3) : 2 * shardCount);
        this.service = ChainService.of(shardCount, Duration.ofMillis(DensePlan.any(callers.random(), 600, 10_000)));
    }

    @Override
    public int groupCount() {
        return service.shards();
    }

    @Override
    public StateMachine<?, ?, ?> machine(@Nullable GroupId group) {
        return new ReportingService(
                group == null ? service.machine() : service.machineFor(group),
                this::onInstalled,
                () -> notInstalledCount++);
    }

    private void onInstalled(ChainService.Extended event) {
        Link link = event.link();
        if (!ledger.onApplied(link)) {
            return;
        }
        owed.remove(link.id());
        Integer account = accountsOfCopies.remove(link.id());
        if (account != null) {
            long first = Objects.requireNonNull(copies.get(account)).remove();
            Finding.requireSafety(
                    first == link.id(), () -> link + " has overtaken the copy " + first + " of its account");
        }
        if (event.extra() == ChainService.Extra.TIMER) {
            owe(link.id() + ChainService.BY_TIMER);
        } else if (event.extra() == ChainService.Extra.BOOKING) {
            long copy = link.id() + ChainService.BY_WORKER;
            owe(copy);
            accountsOfCopies.put(copy, ChainService.accountOf(link));
            copies.computeIfAbsent(ChainService.accountOf(link), first -> new ArrayDeque<>())
                    .add(copy);
        }
    }

    private void owe(long id) {
        ledger.allow(id);
        owed.add(id);
    }

    @Override
    public Application connect(HostClient client) {
        return new ServiceCaller(callers, ledger, service.client(client, NAME, callers.timers()));
    }

    /** Only another leader, another entry in between, or an expired session can put writes out of their place. */
    @Override
    public void onCalmEnded() {
        Finding.requireProgress(
                notInstalledCount == 0,
                () -> "An undisturbed leader has logged writes that were not installed, " + notInstalledCount
                        + " times on all replicas");
    }

    @Override
    public Optional<String> unfinished() {
        return owed.isEmpty()
                ? Optional.empty()
                : Optional.of(owed.size() + " commands of timers and workers are missing, such as " + owed.first());
    }

    /** A timer whose handler has exceeded the timeout is failed work until somebody retries it. */
    @Override
    public Mono<Void> repair(HostClient client) {
        return Flux.fromIterable(groups().groupNames())
                .map(name -> new Calls(client.group(name, ServiceMessage.codecs()), callers.timers()))
                .concatMap(group -> group.read(new BuiltIn.GetFailed(""), ReadMode.LINEARIZABLE)
                        .flatMapIterable(page -> page)
                        .filter(failed -> failed.id().startsWith("timer/")
                                && failed.cause().contains("handlerTimeout"))
                        .concatMap(failed -> group.submit(new BuiltIn.RetryFailed(failed.id(), false))))
                .then();
    }

    @Override
    public int judgedCount() {
        return ledger.judgedCount();
    }
}
