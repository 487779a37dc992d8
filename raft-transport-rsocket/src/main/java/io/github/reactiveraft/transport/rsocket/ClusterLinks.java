package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.transport.rsocket.LeaderTracker.LeaderReport;
import io.rsocket.Payload;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** A client's connections to the members of a cluster, and what they report about the leader. */
final class ClusterLinks {

    private static final int FRAGMENT_BYTES = WireFormat.MAX_FRAGMENT_BYTES;
    private static final int PAYLOAD_BYTES = RaftLimits.MOST_ENTRY_BYTES + 64 * 1024;

    private final ClientSettings settings;
    private final EventLoops loops = EventLoops.shared();
    private final OpenChannels channels = new OpenChannels();
    private final Map<Endpoint, PeerLink> links = new ConcurrentHashMap<>();
    private final Connector connector;
    private final @Nullable TlsDialer dialer;
    private final LeaderTracker tracker;
    private final Disposable subscription;
    private volatile boolean isClosed;

    /** @param dialer null for plain connections; its watch is closed with these links */
    ClusterLinks(ClientSettings settings, @Nullable TlsDialer dialer) {
        this.dialer = dialer;
        this.settings = settings;
        this.connector = new Connector(loops, channels, settings.tcp(), PAYLOAD_BYTES, FRAGMENT_BYTES);
        this.tracker = new LeaderTracker(settings.seeds(), this::reports, timers());
        this.subscription = tracker.listen().subscribe();
    }

    Scheduler timers() {
        return loops.scheduler();
    }

    LeaderTracker tracker() {
        return tracker;
    }

    Mono<PeerLink.Open> connection(Endpoint target) {
        return Mono.defer(() -> {
            PeerLink link = links.computeIfAbsent(target, this::newLink);
            if (isClosed) {
                link.close();
            }
            return link.connection().onErrorMap(failure -> asDenied(target, failure));
        });
    }

    /**
     * A client that is refused is told at once. One member with a bad certificate fails no call that another may take.
     */
    private Throwable asDenied(Endpoint target, Throwable failure) {
        return failure.getCause() instanceof DeniedConnection refusal && (!refusal.isByThisSide() || haveAllFailed())
                ? refusal.denied(target)
                : failure;
    }

    private boolean haveAllFailed() {
        return tracker.members().all().stream().map(links::get).allMatch(link -> link != null && link.failures() > 0);
    }

    Flux<LeaderReport> reports(Endpoint member) {
        return connection(member).flatMapMany(open -> open.socket()
                .requestStream(ClientRequest.leadersAndMembers().payload(settings.prefix()))
                .map(payload -> {
                    open.answered();
                    return report(payload);
                }));
    }

    /**
     * Reads a term, and the name and address of its leader if there is one, separated by spaces; in the metadata all
     * members, from this release on.
     */
    private static LeaderReport report(Payload payload) {
        String[] words;
        String members;
        try {
            words = payload.getDataUtf8().split(" ", 3);
            members = payload.getMetadataUtf8();
        } finally {
            payload.release();
        }
        LeaderChange change = new LeaderChange(
                Long.parseLong(words[0]), words.length < 2 ? Optional.empty() : Optional.of(NodeId.of(words[1])));
        return new LeaderReport(
                change, words.length == 3 && !words[2].isEmpty() ? Endpoint.toReach(words[2]) : null, members(members));
    }

    /** A leader that can be understood is of use, even if the members cannot. */
    private static @Nullable Members members(String text) {
        try {
            return text.isEmpty() ? null : MembersText.members(text);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private PeerLink newLink(Endpoint endpoint) {
        return new PeerLink(
                endpoint.toString(),
                connector.connect(endpoint, ClientRequest.SETUP_MIME, dialer),
                loops.first(),
                settings.connectTimeout(),
                settings.backoff(),
                endpoint.hashCode());
    }

    Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            subscription.dispose();
            if (dialer != null) {
                dialer.watch().close();
            }
            links.values().forEach(PeerLink::close);
            return channels.close().then(loops.disposeLater()).onErrorComplete();
        });
    }
}
