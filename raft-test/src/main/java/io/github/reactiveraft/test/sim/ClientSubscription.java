package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * A client's subscription to what a member tells, such as changes, at the member's end. Each element is the answer to a
 * call of its own, so there are no gaps.
 *
 * @param <T> what is told
 */
final class ClientSubscription<T> extends BaseSubscriber<T> {

    private final Function<SimTransport, Flux<T>> source;
    private @Nullable SimTransport member;
    private @Nullable MonoSink<T> waiting;
    private @Nullable Throwable failure;

    ClientSubscription(Function<SimTransport, Flux<T>> source) {
        this.source = source;
    }

    /** The next element from the process that told the first one. */
    Mono<T> next(SimTransport server) {
        return Mono.create(sink -> {
            waiting = sink;
            if (member == null) {
                member = server;
                source.apply(server).subscribe(this);
            }
            if (member != server) {
                sink.error(new RaftException.Unavailable("Another process told what came before"));
            } else if (failure != null) {
                sink.error(failure);
            } else {
                request(1);
            }
        });
    }

    /**
     * The client listens no more; a killed process does not hear of it. Passes a cut link, too: the member would find
     * out that the connection is dead.
     */
    void leave() {
        if (member != null && member.isAlive()) {
            cancel();
        }
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        // Each element is asked for.
    }

    @Override
    protected void hookOnNext(T chunk) {
        if (waiting != null) {
            waiting.success(chunk);
        }
    }

    @Override
    protected void hookOnError(Throwable cause) {
        failure = cause;
        if (waiting != null) {
            waiting.error(cause);
        }
    }
}
