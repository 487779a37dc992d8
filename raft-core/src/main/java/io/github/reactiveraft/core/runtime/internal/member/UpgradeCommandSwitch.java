package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.runtime.internal.client.ProposalQueue;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Submits {@link StateMachine#upgradeCommand} when all members have the same, if this node leads. On the loop only. */
public final class UpgradeCommandSwitch<C> {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeCommandSwitch.class);

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final StateMachine<C, ?, ?> machine;
    private final Supplier<Optional<C>> upgradeCommand;
    private final ProposalQueue<?> proposals;
    private final BooleanSupplier isHeld;
    private final Sinks.Many<Boolean> hasCommand = Sinks.many().multicast().directBestEffort();

    private Optional<C> command = Optional.empty();
    private Bytes payload = Bytes.empty();
    private volatile Bytes offer = Bytes.empty();
    private Set<NodeId> awaited = new TreeSet<>();

    /** @param isHeld whether this node must not agree yet; asked on any thread */
    public UpgradeCommandSwitch(
            GroupContext group,
            RaftLoop loop,
            PeerClients peers,
            StateMachine<C, ?, ?> machine,
            ProposalQueue<?> proposals,
            BooleanSupplier isHeld) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.machine = machine;
        this.upgradeCommand = group.threads().afterChange(machine::upgradeCommand);
        this.proposals = proposals;
        this.isHeld = isHeld;
    }

    /** Entries were applied, or a snapshot was restored. */
    public void applied() {
        Optional<C> next = upgradeCommand.get();
        if (next.equals(command)) {
            return;
        }
        command = next;
        byte[] encoded = next.isEmpty() ? new byte[0] : machine.commandCodec().encode(next.get());
        payload = Bytes.of(encoded);
        offer = next.isEmpty()
                ? Bytes.empty()
                : Bytes.of(ByteBuffer.allocate(1 + encoded.length)
                        .put((byte) 1)
                        .put(encoded)
                        .array());
        hasCommand.emitNext(next.isPresent(), Sinks.EmitFailureHandler.FAIL_FAST);
    }

    /** The answer to {@link MessageType#UPGRADE_COMMAND}; from any thread. */
    public Bytes offer() {
        return isHeld.getAsBoolean() ? Bytes.empty() : offer;
    }

    /** Never ends. It tries after each election timeout while this node has a command, and has no timer otherwise. */
    public Flux<Long> run() {
        Mono<Long> attempt = Mono.delay(group.timing().electionTimeoutMax(), group.loop())
                .filter(waited -> loop.view().role() == Role.LEADER && !isHeld.getAsBoolean())
                .flatMap(waited -> attempt(offer))
                .onErrorResume(RaftException.class, refused -> {
                    LOG.debug(
                            "node={} cannot submit the upgrade command now: {}", group.logName(), refused.getMessage());
                    return Mono.empty();
                });
        return hasCommand.asFlux().distinctUntilChanged().switchMap(has -> has ? attempt.repeat() : Flux.empty());
    }

    private Mono<Long> attempt(Bytes own) {
        return Flux.fromIterable(VersionSwitch.everybody(loop.view().membership()))
                .flatMap(node -> offerOf(node).filter(own::equals).map(same -> node), Membership.MAX_MEMBERS)
                .collectList()
                .flatMap(agreeing -> loop.call(() -> submit(own, agreeing)))
                .flatMap(applied -> applied);
    }

    private Mono<Bytes> offerOf(NodeId node) {
        return node.equals(group.self())
                ? Mono.just(offer)
                : peers.client(node)
                        .ask(
                                MessageType.UPGRADE_COMMAND.message(),
                                group.timing().electionTimeoutMax())
                        .map(PeerReply::response)
                        .ofType(RaftResponse.Forwarded.class)
                        .map(RaftResponse.Forwarded::payload);
    }

    private Mono<Long> submit(Bytes own, List<NodeId> agreeing) {
        // Members may have been added since they were asked.
        Set<NodeId> missing = VersionSwitch.everybody(loop.view().membership());
        agreeing.forEach(missing::remove);
        if (!missing.isEmpty() && !missing.equals(awaited)) {
            LOG.info(
                    "node={} the upgrade of the state machine waits for {}, which do not answer, run another release, or hold the upgrade",
                    group.logName(),
                    missing);
        }
        awaited = missing;
        return missing.isEmpty() && own.equals(offer)
                ? proposals.append(Proposal.command(payload), () -> {})
                : Mono.empty();
    }
}
