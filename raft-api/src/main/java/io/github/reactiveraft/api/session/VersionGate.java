package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * Refuses commands whose version is not in force. It is used where commands are made, because an older leader may take
 * a new command for one that it knows. For any thread.
 *
 * @param <C> commands
 */
public final class VersionGate<C> {

    /** Not all commands that wait here count against other limits. */
    private static final int MAX_WAITING = 10_000;

    private final Codecs<C, ?, ?> codecs;
    private final Mono<CommandVersions> question;
    private final AtomicInteger inForce = new AtomicInteger(1);

    /** @param question asks the cluster; only while a command is newer than all that have passed */
    public VersionGate(Codecs<C, ?, ?> codecs, Mono<CommandVersions> question) {
        this.codecs = codecs;
        // Commands that wait at the same time share one question.
        Mono<CommandVersions> shared = question.doOnNext(told -> inForce.accumulateAndGet(told.inForce(), Math::max))
                .cacheInvalidateIf(told -> true);
        AtomicInteger waiting = new AtomicInteger();
        this.question = Mono.using(
                waiting::incrementAndGet,
                count -> count <= MAX_WAITING
                        ? shared
                        : Mono.error(new RaftException.Overloaded(
                                MAX_WAITING + " commands wait for their version: send less at a time")),
                count -> waiting.decrementAndGet());
    }

    /** Whether the version of a command is known to be in force; otherwise {@link #before} has to decide. */
    public boolean isKnownInForce(C command) {
        try {
            return codecs.commandVersionOf(command) <= inForce.get();
        } catch (Throwable reportedByBefore) {
            return false;
        }
    }

    /** Subscribes to the submission of a command if its version is in force. */
    public <T> Mono<T> before(C command, Mono<T> submission) {
        return before(command, submission, () -> () -> {});
    }

    /**
     * The same for a command that no limit counts yet.
     *
     * @param admit counts the command while it waits here, or throws; its result ends the counting
     */
    public <T> Mono<T> before(C command, Mono<T> submission, Callable<Runnable> admit) {
        int version;
        try {
            version = codecs.commandVersionOf(command);
        } catch (Throwable thrown) {
            return Mono.error(new RaftException.Rejected("The command has no version: " + thrown, thrown));
        }
        if (version <= inForce.get()) {
            return submission;
        }
        Mono<CommandVersions> asked = Mono.using(admit, release -> question, Runnable::run);
        // Once it has passed, it must not be refused: it may have been executed.
        return UserCodeGuard.around(Mono.defer(() -> version <= inForce.get()
                ? submission
                : asked.flatMap(told -> version <= inForce.get() ? submission : Mono.error(refusal(version, told)))));
    }

    private static RaftException refusal(int version, CommandVersions told) {
        String behind = told.understood().entrySet().stream()
                .filter(member -> member.getValue() < version)
                .map(member -> member.getKey()
                        + (member.getValue() == 0 ? " does not answer" : " understands " + member.getValue()))
                .collect(Collectors.joining(", "));
        boolean isOneTooOld = told.understood().values().stream().anyMatch(its -> its > 0 && its < version);
        FailureReason reason = isOneTooOld ? FailureReason.MEMBER_TOO_OLD : FailureReason.UNSPECIFIED;
        return reason.attachTo(
                new RaftException.NewerVersion("The command has version " + version + ", but " + told.inForce()
                        + " is in force" + (behind.isEmpty() ? "" : " (" + behind + ")")
                        + ": send it again when all members are upgraded and run"));
    }
}
