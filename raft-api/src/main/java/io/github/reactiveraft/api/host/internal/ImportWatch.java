package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import java.time.Duration;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Learns from the hosts' reports whether the import of a group is refused, which the placement does not tell. Hosts
 * that give no report count as having nothing to say.
 */
final class ImportWatch {
    /** Reports cost more than placements, and a small group serves before the first one is due. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final CatalogCalls catalog;
    private final Scheduler timers;
    private final Set<String> groups;

    ImportWatch(CatalogCalls catalog, Scheduler timers, GroupSpec spec) {
        this.catalog = catalog;
        this.timers = timers;
        this.groups = Set.copyOf(spec.groupNames());
    }

    /** Emits the reason as soon as a host has refused the state, and never ends otherwise. */
    Mono<String> refusal() {
        return reports()
                .delaySubscription(INTERVAL, timers)
                .repeat()
                .flatMapIterable(MemberReport::problems)
                .filter(problem -> problem.code() == ProblemCode.IMPORT_REFUSED
                        && problem.group() != null
                        && groups.contains(problem.group()))
                .map(Problem::sentence)
                .next();
    }

    private Flux<MemberReport> reports() {
        return catalog.reports().onErrorComplete(RaftException.class).flatMapIterable(all -> all);
    }
}
