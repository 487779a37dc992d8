package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.session.VersionGate;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Proposes the commands of a client's batch as one request, if this node leads and has room for all of them. For any
 * thread.
 */
public final class CommandBatches<C, R> {

    private final int maxCount;
    private final CommandAdmission admission;
    private final Function<Bytes, C> validator;
    private final VersionGate<C> versions;
    private final Supplier<Function<R, Bytes>> encoders;
    private final ProposalQueue<R> queue;

    /**
     * @param maxCount the most entries that the core is given at a time
     * @param validator decodes a command, or throws the reason why it is refused
     */
    public CommandBatches(
            int maxCount,
            CommandAdmission admission,
            Function<Bytes, C> validator,
            VersionGate<C> versions,
            Supplier<Function<R, Bytes>> encoders,
            ProposalQueue<R> queue) {
        this.maxCount = maxCount;
        this.admission = admission;
        this.validator = validator;
        this.versions = versions;
        this.encoders = encoders;
        this.queue = queue;
    }

    /** Empty if nothing was done, and the commands have to go one by one. */
    public Mono<List<BatchOutcome>> propose(List<BatchItem> commands) {
        return Mono.create(sink -> {
            Runnable release = commands.size() > maxCount ? null : admission.admitAll(commands);
            if (release == null) {
                sink.success();
            } else {
                propose(commands, sink, release);
            }
        });
    }

    private void propose(List<BatchItem> commands, MonoSink<List<BatchOutcome>> sink, Runnable release) {
        List<Proposal> proposals = new ArrayList<>(commands.size());
        @Nullable BatchOutcome[] outcomes = new BatchOutcome[commands.size()];
        for (int i = 0; i < outcomes.length; i++) {
            BatchItem command = commands.get(i);
            try {
                if (!versions.isKnownInForce(validator.apply(command.payload()))) {
                    release.run();
                    sink.success();
                    return;
                }
                proposals.add(Proposal.command(Objects.requireNonNull(command.ticket()), command.payload()));
            } catch (Throwable refused) {
                outcomes[i] = new BatchOutcome.Failed(refused);
            }
        }
        if (proposals.isEmpty()) {
            release.run();
            sink.success(List.of(outcomes));
        } else {
            queue.enqueue(new PendingBatch<>(proposals, outcomes, encoders.get(), sink, release));
        }
    }
}
