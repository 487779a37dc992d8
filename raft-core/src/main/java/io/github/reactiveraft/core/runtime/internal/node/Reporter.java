package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.internal.ServiceMarker;
import io.github.reactiveraft.api.internal.compat.UnmarkedServices;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.session.ApplicationSwitch;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.internal.files.WatchedDirectory;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeProblems;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Makes the {@link MemberReport} of this node, and collects those of the other members. It takes no step of the core,
 * so it wakes no idle group. For any thread.
 */
public final class Reporter {

    private static final Logger LOG = LoggerFactory.getLogger(Reporter.class);

    /** What a disk or a state machine has not told by then is left out. */
    private static final Duration LOCAL_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(3);

    /** The files of a snapshot or a store lie no deeper. */
    private static final int DEPTH = 4;

    private final GroupContext group;
    private final GroupStorage storage;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final StatusPublisher publisher;
    private final NodeDiagnosis diagnosis;
    private final Replica<?, ?> replica;
    private final EarlyWarnings warnings;
    private final LongSupplier logMillis;
    private volatile Supplier<List<Reporter>> hosted = List::of;
    private volatile Supplier<List<Problem>> ofHost = List::of;
    private volatile boolean isOfCatalog;

    private record Space(long freeBytes, long totalBytes) {}

    Reporter(
            GroupContext group,
            GroupStorage storage,
            RaftLoop loop,
            PeerClients peers,
            StatusPublisher publisher,
            NodeDiagnosis diagnosis,
            Replica<?, ?> replica,
            EarlyWarnings warnings,
            LongSupplier logMillis) {
        this.group = group;
        this.storage = storage;
        this.loop = loop;
        this.peers = peers;
        this.publisher = publisher;
        this.diagnosis = diagnosis;
        this.replica = replica;
        this.warnings = warnings;
        this.logMillis = logMillis;
    }

    /** For the catalog: its report also has the other replicas and the problems of its host. */
    public void include(Supplier<List<Reporter>> others, Supplier<List<Problem>> problems) {
        hosted = others;
        ofHost = problems;
        isOfCatalog = true;
    }

    /** The problems of the node or host that are not those of a running replica. */
    public List<Problem> ofProcess() {
        Stream<HeapAccount> accounts =
                Stream.concat(Stream.of(this), hosted.get().stream()).map(one -> one.group.heap());
        return Stream.concat(ofHost.get().stream(), warnings.of(accounts)).toList();
    }

    public int versionInForce() {
        return replica.commandVersion();
    }

    private int maxLevel() {
        return Math.min(
                LibraryFeature.LATEST_LEVEL, loop.view().binding().options().maxLevel());
    }

    Mono<List<MemberReport>> ofAllMembers() {
        Diagnosis.Cause cause = diagnosis.diagnose().cause();
        if (isOfCatalog && (cause == Diagnosis.Cause.REMOVED || cause == Diagnosis.Cause.NOT_ADDED)) {
            return Mono.error(new RaftException.Unavailable(group.self()
                    + " was removed or waits to be added, so its list of hosts may be outdated: ask another host"));
        }
        return Flux.fromIterable(peers.members())
                .flatMap(Reporter::ask, Membership.MAX_MEMBERS)
                .mergeWith(own())
                .collectList();
    }

    /** The answer to {@link MessageType#REPORT}. */
    Mono<Bytes> answer() {
        return own().map(report -> Bytes.of(Codec.utf8().encode(MemberReport.encode(List.of(report)))));
    }

    private static Flux<MemberReport> ask(PeerClient peer) {
        return peer.ask(MessageType.REPORT.message(), PEER_TIMEOUT)
                .map(PeerReply::response)
                .ofType(Forwarded.class)
                .flatMapIterable(answer -> OlderPeers.isUnknown(answer)
                        ? List.of(MemberReport.ofOlderRelease(peer.id()))
                        : MemberReport.decode(
                                Codec.utf8().decode(answer.payload().buffer())));
    }

    private Mono<MemberReport> own() {
        Mono<Space> space = onDisk(directory -> new Space(directory.getUsableSpace(), directory.getTotalSpace()))
                .take(LOCAL_TIMEOUT, group.loop())
                .defaultIfEmpty(new Space(-1, -1));
        return Flux.fromIterable(hosted.get())
                .startWith(this)
                .flatMap(one -> one.ofReplica(group.loop()), Integer.MAX_VALUE)
                .collectList()
                .zipWith(
                        space,
                        (replicas, disk) -> new MemberReport(
                                group.self(),
                                MemberReport.RELEASE,
                                maxLevel(),
                                disk.freeBytes(),
                                disk.totalBytes(),
                                replicas,
                                ofProcess(),
                                true));
    }

    /** @param timers not those of this replica, whose loop may be blocked */
    private Mono<MemberReport.Replica> ofReplica(Scheduler timers) {
        Mono<SortedMap<String, Long>> figures = loop.call(() -> true)
                .flatMap(onLoop -> group.threads().look(replica::figures))
                .doOnError(failure -> LOG.debug("node={} has no figures to report", group.logName(), failure))
                .onErrorComplete();
        // The directory of the catalog contains those of all groups.
        return Mono.zip(
                onDisk(directory -> size(directory, isOfCatalog ? 1 : DEPTH))
                        .take(LOCAL_TIMEOUT, timers)
                        .defaultIfEmpty(-1L),
                figures.take(LOCAL_TIMEOUT, timers).singleOptional(),
                this::describe);
    }

    private MemberReport.Replica describe(long diskBytes, Optional<SortedMap<String, Long>> told) {
        RaftStatus status = publisher.status();
        NodeProblems problems = diagnosis.problems();
        SortedMap<String, Long> figures = told.orElseGet(TreeMap::new);
        figures.putAll(group.host().figures());
        Optional.ofNullable(figures.get(ServiceMarker.SLOW_AT))
                .ifPresent(start -> figures.put(ServiceMarker.SLOW_AGE, Math.max(0, logMillis.getAsLong() - start)));
        int inForce = replica.commandVersion();
        int level = LibraryFeature.levelInUse(replica.cluster() != null, inForce, replica::allowedVersion);
        // The application's own command version is the one that even feature level 0 allows.
        long ofApplication = isOfCatalog ? 1 : Math.min(inForce, replica.allowedVersion(0));
        if (ofApplication > 1) {
            figures.put(ApplicationSwitch.COMMAND_VERSION.figure(), ofApplication);
        }
        return new MemberReport.Replica(
                group.settings().group(),
                status.role(),
                status.commitIndex(),
                status.lastApplied(),
                diskBytes,
                level,
                inForce,
                replica.understoodVersion(),
                problems.diagnosisWithoutTasks(),
                group.failing().problems().stream()
                        .map(FailingTasks.Failing::description)
                        .toList(),
                figures,
                told.isPresent()
                        ? problems.all()
                        : Stream.concat(problems.all().stream(), Stream.of(noFigures()))
                                .toList(),
                replica.execution()
                        .filter(one -> one instanceof ServiceMarker || UnmarkedServices.isService(figures))
                        .isPresent());
    }

    private Problem noFigures() {
        return Problem.of(
                ProblemCode.NO_REPORT,
                new Problem.Subject(group.settings().group(), group.self(), group.self()),
                new Problem.Wording(
                        null,
                        "has a state machine that has not told its figures",
                        "try again, and if that lasts, check its figures()"));
    }

    private <T> Mono<T> onDisk(Function<File, T> look) {
        return storage.log() instanceof WatchedDirectory files && files.isWatched()
                ? storage.onIo(() -> look.apply(new File(files.directory())))
                        .onErrorComplete(RejectedExecutionException.class)
                : Mono.empty();
    }

    /** A file that is deleted meanwhile counts as empty. */
    private static long size(File file, int depth) {
        File[] children = depth == 0 ? null : file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(child -> size(child, depth - 1)).sum();
    }
}
