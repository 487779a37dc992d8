package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.leadership.Figures.UNKNOWN;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule;
import io.github.reactiveraft.core.runtime.internal.leadership.Link;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import reactor.core.publisher.Mono;

/** Times this member's requests to the others, behind the data that are under way. On the loop only. */
final class Pings {

    /** Long, because on a very narrow link a request may wait for many rounds, and only its answer shows that. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A ping's padding is the load that it stands for divided by this, because the link may be full already. */
    private static final int PADDING_PART = 8;

    private static final int MAX_PADDING_BYTES = 256 * 1024;

    /** The most for a link whose bandwidth is unknown. The narrowest usable one carries this in half a second. */
    private static final int FIRST_PADDING_BYTES = 8 * 1024;

    private final GroupContext group;
    private final SortedMap<NodeId, Answer> answers = new TreeMap<>();
    private final SortedMap<NodeId, Long> perKib = new TreeMap<>();

    private record Answer(long sentAt, long roundTrip, long bytesAhead) {}

    Pings(GroupContext group) {
        this.group = group;
    }

    /** The links whose latest answer is about as recent as the rounds and their own round trip allow. */
    SortedMap<NodeId, Link> links() {
        long oldest = group.time().nanos() - SpeedRounds.ROUND.toNanos() * 3 / 2;
        answers.values().removeIf(answer -> answer.sentAt() + 2 * answer.roundTrip() - oldest < 0);
        SortedMap<NodeId, Link> links = new TreeMap<>();
        answers.forEach((peer, answer) ->
                links.put(peer, new Link(answer.roundTrip(), answer.bytesAhead(), perKib.getOrDefault(peer, UNKNOWN))));
        return links;
    }

    /** Forgets the measured bandwidths, because they may have changed by the time that they matter again. */
    void forgetBandwidths() {
        perKib.clear();
    }

    /** Sends any message, and times its answer. */
    Mono<PeerReply> ask(PeerClient peer, PeerMessage message) {
        return Mono.defer(() -> {
            long sentAt = group.time().nanos();
            long carried = group.speed().carriedBytes(peer.id());
            return send(peer, message).doOnNext(reply -> {
                Answer answer = new Answer(
                        sentAt, group.time().nanos() - sentAt, group.speed().carriedBytes(peer.id()) - carried);
                answers.merge(peer.id(), answer, (known, next) -> next.sentAt() - known.sentAt() >= 0 ? next : known);
            });
        });
    }

    /**
     * Pings a peer. A padded ping right behind the first meets the same queue, so the gap between their answers shows
     * the bandwidth.
     *
     * @param byteCount the load at which the bandwidth is wanted; 0 for no padded ping
     */
    Mono<?> probe(PeerClient peer, long byteCount) {
        Mono<PeerReply> plain = ask(peer, MessageType.PING.message());
        if (byteCount == 0) {
            return plain;
        }
        int padding = (int) Math.max(Link.KIB, Math.min(byteCount / PADDING_PART, mostPadding(peer.id())));
        Mono<PeerReply> padded = send(peer, MessageType.PING.message(Bytes.of(new byte[padding])));
        Mono<?> pair = Mono.zip(
                        plain.map(reply -> group.time().nanos()),
                        padded.map(reply -> group.time().nanos()))
                .doOnNext(at -> perKib.put(peer.id(), Math.max(0, at.getT2() - at.getT1()) * Link.KIB / padding));
        // The two ends take turns. Otherwise both answers wait behind the other end's padding, and leave no gap.
        return group.self().compareTo(peer.id()) < 0
                ? pair
                : pair.delaySubscription(SpeedRounds.ROUND.dividedBy(2), group.loop());
    }

    /** The load may be that of a much wider link, so the padding is at most what delays nobody on this one. */
    private long mostPadding(NodeId peer) {
        Long nanos = perKib.get(peer);
        return nanos == null
                ? FIRST_PADDING_BYTES
                : Math.min(MAX_PADDING_BYTES, HandoverRule.FLOOR * Link.KIB / Math.max(1, nanos));
    }

    private static Mono<PeerReply> send(PeerClient peer, PeerMessage message) {
        return peer.askBehindData(message, TIMEOUT).filter(reply -> reply.response() instanceof Forwarded);
    }
}
