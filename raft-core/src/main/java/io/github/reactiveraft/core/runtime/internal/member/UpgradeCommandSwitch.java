package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.proposal.ProposalQueue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Submits {@link StateMachine#upgradeCommand} when all members have the same, if this node leads. On the loop only. */
public final class UpgradeCommandSwitch<C> {

    private static final Logger LOG = LoggerFactory.getLogger(UpgradeCommandSwitch.class);

    /** With this payload, the question asks the leader to try at once, and is answered afterwards. */
    private static final Bytes TRY_NOW = Bytes.of(new byte[] {1});

    /** Other upgrade commands may come before that of a rollback. */
    private static final int ROLLBACK_ATTEMPTS = 3;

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
    private final @Nullable LeaderExecution execution;
    private volatile boolean hasAnnouncedRollback;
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
        this.execution = machine.leaderExecution().orElse(null);
    }

    /** Entries were applied, or a snapshot was restored. */
    public void applied() {
        Optional<C> next = upgradeCommand.get();
        if (next.equals(command) && !isRollingBack()) {
            return;
        }
        command = next;
        byte[] encoded = next.isEmpty() ? new byte[0] : encode(next.get());
        payload = Bytes.of(encoded);
        offer = next.isEmpty()
                ? Bytes.empty()
                : Bytes.of(ByteBuffer.allocate(1 + encoded.length)
                        .put((byte) 1)
                        .put(encoded)
                        .array());
        hasCommand.emitNext(next.isPresent(), Sinks.EmitFailureHandler.FAIL_FAST);
    }

    private byte[] encode(C next) {
        try {
            return machine.commandCodec().encode(next);
        } catch (RuntimeException thrown) {
            throw new IllegalStateException(
                    "The " + NamedCodec.commands(machine).name() + " cannot encode the upgrade command: " + thrown,
                    thrown);
        }
    }

    /** The answer to {@link MessageType#UPGRADE_COMMAND}; from any thread. */
    public Mono<Bytes> answer(Bytes question) {
        Mono<Bytes> own = Mono.fromSupplier(() -> isHeld.getAsBoolean() ? Bytes.empty() : offer);
        return question.equals(TRY_NOW)
                ? loop.call(this::attempt).flatMap(tried -> tried).then(own)
                : own;
    }

    /**
     * Never ends. It tries after each election timeout while this node has a command, and has no timer otherwise.
     *
     * @param caughtUp completes on the loop when the state has all that is committed
     */
    public Flux<Long> run(Mono<Void> caughtUp) {
        Flux<Long> attempts = Mono.delay(group.timing().electionTimeoutMax(), group.loop())
                .flatMap(waited -> attempt())
                .repeat();
        Mono<Long> rollback = hasCommand
                .asFlux()
                .any(has -> isRollingBack())
                .then(caughtUp.onErrorComplete(RaftException.class))
                .then(announceRollback(caughtUp));
        return hasCommand
                .asFlux()
                .distinctUntilChanged()
                .switchMap(has -> has ? attempts : Flux.empty())
                .mergeWith(rollback);
    }

    /** So a rollback is complete when its last member is ready, and the next deploy cannot overtake it. */
    private Mono<Long> announceRollback(Mono<Void> caughtUp) {
        Duration timeout = group.timing().electionTimeoutMax();
        return Mono.defer(() -> Mono.justOrEmpty(loop.view().leader()))
                .filter(leader -> isRollingBack())
                .flatMap(leader -> leader.equals(group.self())
                        ? attempt()
                        : peers.client(leader).ask(MessageType.UPGRADE_COMMAND.message(TRY_NOW), timeout))
                .then(caughtUp.onErrorComplete(RaftException.class))
                .then(Mono.delay(group.timing().heartbeat(), group.loop()))
                .repeat(ROLLBACK_ATTEMPTS - 1, this::isRollingBack)
                .ignoreElements()
                .take(timeout, group.loop())
                .doOnSuccess(none -> hasAnnouncedRollback = true);
    }

    /** From any thread. */
    public boolean isRollingBack() {
        return !hasAnnouncedRollback && execution != null && execution.isRolledBack();
    }

    /** Whether this node is the only member, and none is about to be added. */
    public boolean isAlone() {
        Set<NodeId> all = VersionSwitch.everybody(loop.view().membership());
        return all.size() == 1 && all.contains(group.self());
    }

    /** Whether the state machine has a command to submit. */
    public boolean isDue() {
        return command.isPresent();
    }

    /** Submits the command at once, and then each other one that follows from it. */
    public Mono<Void> submitNow() {
        return submitUnless(Bytes.empty());
    }

    private Mono<Void> submitUnless(Bytes submitted) {
        return loop.call(() -> offer)
                .filter(next -> !next.equals(submitted))
                .flatMap(next -> attempt().flatMap(index -> submitUnless(next)));
    }

    private Mono<Long> attempt() {
        if (loop.view().role() != Role.LEADER || isHeld.getAsBoolean() || command.isEmpty()) {
            return Mono.empty();
        }
        return attempt(offer).onErrorResume(RaftException.class, refused -> {
            LOG.debug("node={} cannot submit the upgrade command now: {}", group.logName(), refused.getMessage());
            return Mono.empty();
        });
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
