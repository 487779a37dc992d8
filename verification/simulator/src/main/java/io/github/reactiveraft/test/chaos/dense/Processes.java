package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.session.ClientBounds;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The applications of a dense seed: one in each member, for as long as its process lives, and two remote ones. */
final class Processes {
    /** So many operations of one application are under way at most. */
    private static final int MOST_OPEN = 400;

    private static final Duration LOOK = Duration.ofMillis(50);

    private final DensePlan plan;
    private final Deployment deployment;
    private final Workload workload;
    private final Callers callers;
    private final SortedMap<Integer, Caller> members = new TreeMap<>();
    private final SortedMap<NodeId, Caller> remote = new TreeMap<>();

    Processes(DensePlan plan, Deployment deployment, Workload workload, Callers callers) {
        this.plan = plan;
        this.deployment = deployment;
        this.workload = workload;
        this.callers = callers;
    }

    /** One remote client has the usual timeout, and the other one little or none. */
    void start() {
        ClientBounds usual =
                ClientBounds.defaults().withEntryBytes(plan.limits().entryBytes());
        Duration brief = Duration.ofMillis(DensePlan.any(callers.random(), 0, 300, 2_000));
        remote.put(NodeId.of("c1"), new Caller("c1", deployment.remote("c1", usual)));
        remote.put(NodeId.of("c2"), new Caller("c2", deployment.remote("c2", usual.withPatience(brief))));
        callers.timers().schedulePeriodically(this::startOnMembers, 0, LOOK.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void startOnMembers() {
        for (int member = 0; member < plan.memberCount(); member++) {
            if (!members.containsKey(member) && deployment.local(member).isPresent()) {
                String name = deployment.cluster().machines().get(member).id().value();
                members.put(member, new Caller(name, deployment.local(member).orElseThrow()));
            }
        }
    }

    List<NodeId> clients() {
        return List.copyOf(remote.keySet());
    }

    /** The application ends with its member's process, and never learns the outcomes that it waits for. */
    void onEnding(int member) {
        Optional.ofNullable(members.remove(member)).ifPresent(process -> process.end.tryEmitValue(true));
    }

    /** Ends all applications, because a worker that runs is known to a static hook of Reactor. */
    void endAll() {
        all().forEach(process -> process.end.tryEmitValue(true));
    }

    int openCount() {
        return all().mapToInt(process -> process.open.size()).sum();
    }

    /** Names those with calls that have not ended. */
    List<String> waiting() {
        return all().filter(process -> process.open.size() > 0)
                .map(process -> process.name + " with " + process.open.size())
                .toList();
    }

    /** Begins to probe in each application until that succeeds. The result names those that have not succeeded yet. */
    Set<String> probe() {
        Set<String> unserved = new TreeSet<>(deployment.cluster().machines().stream()
                .limit(plan.memberCount())
                .map(machine -> machine.id().value())
                .toList());
        remote.keySet().forEach(name -> unserved.add(name.value()));
        callers.pause()
                .repeat(() -> !unserved.isEmpty())
                .flatMapIterable(
                        due -> all().filter(process -> unserved.contains(process.name) && process.open.size() == 0)
                                .toList())
                .subscribe(
                        process -> process.begin(
                                process.application.probe().doOnNext(done -> unserved.remove(process.name))),
                        callers.simulation()::fail);
        return unserved;
    }

    private Stream<Caller> all() {
        return Stream.concat(members.values().stream(), remote.values().stream());
    }

    private final class Caller {
        private final String name;
        private final int longestBurst = DensePlan.any(callers.random(), 8, 24, 100);
        private final Workload.Application application;
        private final Sinks.One<Boolean> end = Sinks.one();
        private final Set<Disposable> open = new LinkedHashSet<>();

        Caller(String name, HostClient client) {
            this.name = name;
            this.application = workload.connect(client);
            Mono.defer(this::nextBurst)
                    .repeat()
                    .then()
                    .and(application.background())
                    .takeUntilOther(end.asMono())
                    .doOnTerminate(() -> List.copyOf(open).forEach(Disposable::dispose))
                    .subscribe(none -> {}, callers.simulation()::fail);
        }

        /** Operations come in bursts, so that they share batches, whether or not earlier ones are answered. */
        private Mono<?> nextBurst() {
            if (!callers.hasLoad()) {
                return callers.pause();
            }
            int count = 1 + callers.random().nextInt(longestBurst);
            long meanNanos = TimeUnit.SECONDS.toNanos(count) * (plan.memberCount() + remote.size()) / plan.perSecond();
            return Mono.delay(Duration.ofNanos(callers.random().nextLong(2 * meanNanos)), callers.timers())
                    .doOnNext(due -> {
                        for (int begun = 0; begun < count && callers.hasLoad() && open.size() < MOST_OPEN; begun++) {
                            begin(application.operate());
                        }
                    });
        }

        void begin(Mono<?> operation) {
            Disposable.Swap running = Disposables.swap();
            open.add(running);
            running.update(operation
                    .doFinally(signal -> open.remove(running))
                    .subscribe(result -> {}, callers.simulation()::fail));
        }
    }
}
