package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.test.sim.check.Fingerprint;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.function.Tuple2;

/**
 * What a client in another process asks a member. It sees failures as over the production transport. Its payloads take
 * bandwidth, but are never damaged, as only the messages of members have a {@link FrameCodec}.
 *
 * @param <T> what it is answered
 */
final class ClientCall<T> extends SimCall {

    private final Question<T> question;
    private final MonoSink<T> sink;
    private boolean isDone;

    /**
     * What is asked.
     *
     * @param what for people
     * @param isRepeatable whether a copy of the request may come to the member
     * @param payloadBytes the size of its command or query
     * @param asking how a member is asked
     */
    record Question<T>(String what, boolean isRepeatable, int payloadBytes, Function<SimTransport, Mono<T>> asking) {

        Question(String what, boolean isRepeatable, Function<SimTransport, Mono<T>> asking) {
            this(what, isRepeatable, 0, asking);
        }

        Question<T> carrying(Bytes payload) {
            return new Question<>(what, isRepeatable, payload.length(), asking);
        }
    }

    ClientCall(SimNetwork network, NodeId client, NodeId member, Question<T> question, MonoSink<T> sink) {
        super(network, client, member, network.packets());
        this.question = question;
        this.sink = sink;
    }

    @Override
    void start() {
        sink.onCancel(this::cancel);
        super.start();
    }

    @Override
    int byteCount() {
        return MessageContent.HEADER_BYTES + question.payloadBytes();
    }

    @Override
    Mono<Reply> ask(SimTransport server) {
        network.note(from(), to(), question.what(), Fingerprint.of(question.what()));
        return Mono.defer(() -> question.asking().apply(server))
                .map(answer -> {
                    isDone = !(answer instanceof SimBatch.Answer batch)
                            || batch.failures().stream().noneMatch(RaftException::isDefinitelyNotDone);
                    return reply(answer, () -> sink.success(answer));
                })
                .onErrorResume(RaftException.class, refusal -> {
                    RaftException seen = seenFromOutside(refusal);
                    isDone = !seen.isDefinitelyNotDone();
                    return Mono.just(reply(seen, () -> sink.error(seen)));
                });
    }

    private Reply reply(Object what, Runnable arrival) {
        return new Reply(MessageContent.HEADER_BYTES + payloadBytes(what), () -> {
            network.note(to(), from(), what, Fingerprint.of(what.toString()));
            arrival.run();
        });
    }

    /** The size of the results, the change or the part of a backup in an answer. */
    private static int payloadBytes(@Nullable Object answer) {
        if (answer instanceof SimBatch.Answer batch) {
            return batch.payloadBytes();
        }
        if (answer instanceof TopicEvent<?> event) {
            return payloadBytes(event.change());
        }
        if (answer instanceof Change<?> change) {
            return payloadBytes(change.value());
        }
        if (answer instanceof Optional<?> element) {
            return payloadBytes(element.orElse(null));
        }
        if (answer instanceof Tuple2<?, ?> localRead) {
            return payloadBytes(localRead.getT1());
        }
        return answer instanceof Bytes bytes ? bytes.length() : 0;
    }

    /** One member does not lead or is going: another one may do better, so it is worth another try. */
    static RaftException seenFromOutside(RaftException failure) {
        boolean isOfThatMember = failure instanceof RaftException.NotLeader
                || failure instanceof RaftException.Closed
                || failure instanceof RaftException.Fatal;
        return isOfThatMember ? new RaftException.Unavailable(String.valueOf(failure.getMessage())) : failure;
    }

    /**
     * A command that was refused is not taken by a copy of it, for its client may have sent it anew: no connection does
     * that. One that was executed, or may have been, is.
     */
    @Override
    boolean isRepeatable() {
        return question.isRepeatable() && isDone;
    }

    @Override
    void stopServing() {
        isDone = true;
        super.stopServing();
    }

    @Override
    boolean isLossNoticed() {
        return true;
    }

    @Override
    boolean isRefusalNoticed() {
        return true;
    }

    @Override
    void onFailed(String what, boolean isMaybeDelivered) {
        sink.error(
                isMaybeDelivered ? new RaftException.OutcomeUnknown(what, null) : new RaftException.Unavailable(what));
    }

    @Override
    public String toString() {
        return question.what();
    }
}
