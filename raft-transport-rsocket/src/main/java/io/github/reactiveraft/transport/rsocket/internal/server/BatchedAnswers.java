package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch.Answer;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** Collects the outcomes of the items of one batch, on whatever threads they come. */
final class BatchedAnswers {

    private final AtomicReferenceArray<Answer> answers;
    private final AtomicInteger missing;
    private final MonoSink<Answer[]> sink;

    private BatchedAnswers(int count, MonoSink<Answer[]> sink) {
        this.answers = new AtomicReferenceArray<>(count);
        this.missing = new AtomicInteger(count);
        this.sink = sink;
    }

    /**
     * Executes all items.
     *
     * @param text describes a failure to the client
     */
    static Mono<Answer[]> of(
            List<ClientRequest> items, Function<ClientRequest, Mono<Bytes>> execute, Function<Throwable, String> text) {
        return Mono.create(sink -> {
            BatchedAnswers collected = new BatchedAnswers(items.size(), sink);
            Item[] subscribers = new Item[items.size()];
            Arrays.setAll(subscribers, index -> collected.new Item(index, text));
            sink.onCancel(() -> Arrays.asList(subscribers).forEach(Item::cancel));
            for (int i = 0; i < subscribers.length; i++) {
                execute.apply(items.get(i)).subscribe(subscribers[i]);
            }
        });
    }

    private void add(int index, Answer answer) {
        if (answers.compareAndSet(index, null, answer) && missing.decrementAndGet() == 0) {
            Answer[] all = new Answer[answers.length()];
            for (int i = 0; i < all.length; i++) {
                all[i] = answers.get(i);
            }
            sink.success(all);
        }
    }

    private final class Item extends BaseSubscriber<Bytes> {

        private final int index;
        private final Function<Throwable, String> text;

        private Item(int index, Function<Throwable, String> text) {
            this.index = index;
            this.text = text;
        }

        @Override
        protected void hookOnSubscribe(Subscription subscription) {
            requestUnbounded();
        }

        @Override
        protected void hookOnNext(Bytes result) {
            add(index, new Answer.Done(result));
        }

        @Override
        protected void hookOnError(Throwable failure) {
            add(index, new Answer.Failed(text.apply(failure)));
        }

        @Override
        protected void hookOnComplete() {
            if (answers.get(index) == null) {
                // Should never happen. If it does, the command must not look as if it was not executed.
                hookOnError(new RaftException.OutcomeUnknown("The node gave no answer", null));
            }
        }
    }
}
