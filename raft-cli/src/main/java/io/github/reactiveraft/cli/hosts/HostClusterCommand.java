package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CopyWatch;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Changes a cluster of hosts. */
abstract class HostClusterCommand extends ConnectedCommand {

    private record Progress(
            Map<String, Integer> replicas, Map<String, Integer> leaders, long moving, List<String> problems) {}

    /** Does the work, and returns the exit code. */
    abstract int run(Hosts hosts);

    @Override
    protected final int run() {
        return withAllGroups(hosts -> {
            if (!hosts.hasCatalog()) {
                throw refused("This command needs hosts; for single nodes, use 'raft members' and 'raft restore'."
                        + " To run the members as hosts, see docs/operate/growth.md");
            }
            return run(hosts);
        });
    }

    /** Prints a line for each step of a change, and returns the last. */
    final Placement follow(Hosts hosts, Flux<Placement> change) {
        Disposable copies = tellCopies(hosts);
        try {
            Placement last = null;
            for (Placement now :
                    change.distinctUntilChanged(Placement::toString).toIterable()) {
                print(progressOf(now), PrintableText.of(now.toString()));
                last = now;
            }
            return Objects.requireNonNull(last);
        } finally {
            copies.dispose();
        }
    }

    /** Blocks until a call has ended that may have to wait for copies of a state. */
    final void awaitCopies(Hosts hosts, Mono<Void> call) {
        Mono.using(() -> tellCopies(hosts), copies -> call, Disposable::dispose).block();
    }

    private Disposable tellCopies(Hosts hosts) {
        return CopyWatch.of(hosts.members().admin(), SharedSchedulers.timers())
                .advances()
                .onBackpressureDrop()
                .publishOn(Schedulers.boundedElastic())
                .subscribe(copy -> tell(copy.sentence()));
    }

    private static Progress progressOf(Placement now) {
        Map<String, Integer> replicas = new TreeMap<>();
        Map<String, Integer> leaders = new TreeMap<>();
        now.hosts().forEach((id, host) -> {
            replicas.put(id.value(), host.replicaCount());
            leaders.put(id.value(), host.leaderCount());
        });
        long moving = now.groups().values().stream()
                .filter(group -> !group.hosts().equals(group.targetHosts()))
                .count();
        return new Progress(replicas, leaders, moving, now.problems());
    }
}
