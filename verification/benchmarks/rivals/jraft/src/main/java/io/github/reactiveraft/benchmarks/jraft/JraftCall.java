package io.github.reactiveraft.benchmarks.jraft;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.reactiveraft.benchmarks.rivals.LeaderFinder;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One request of a client. It is repeated until a leader takes it, but never after it may have been executed. */
final class JraftCall implements InvokeCallback {

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_ATTEMPTS = 1_000;

    private final RpcClient rpc;
    private final LeaderFinder<Endpoint> finder;
    private final Object request;
    private final Completion completion;
    private volatile @Nullable Endpoint member;
    private final AtomicInteger attempts = new AtomicInteger();

    JraftCall(RpcClient rpc, LeaderFinder<Endpoint> finder, Object request, Completion completion) {
        this.rpc = rpc;
        this.finder = finder;
        this.request = request;
        this.completion = completion;
    }

    void toLeader() {
        Endpoint leader = finder.leader();
        if (leader == null) {
            finder.await(this::to, this::failed);
        } else {
            to(leader);
        }
    }

    private void to(Endpoint endpoint) {
        member = endpoint;
        try {
            rpc.invokeAsync(endpoint, request, this, TIMEOUT_MILLIS);
        } catch (RemotingException e) {
            // Nothing was sent, because there is no connection.
            again(endpoint);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failed(e);
        }
    }

    @Override
    public void complete(@Nullable Object result, @Nullable Throwable error) {
        Endpoint asked = member;
        if (result instanceof Answer answer) {
            if (answer.isDone()) {
                completion.done(answer.sum());
            } else if (answer.equals(Answer.NOT_LEADER)) {
                again(asked);
            } else {
                failed(new IllegalStateException("the member could not do it"));
            }
        } else {
            lost(asked);
            failed(error == null ? new IllegalStateException("unexpected answer: " + result) : error);
        }
    }

    @Override
    public @Nullable Executor executor() {
        return null;
    }

    private void failed(Throwable cause) {
        completion.failed(cause);
    }

    private void again(@Nullable Endpoint asked) {
        lost(asked);
        if (attempts.incrementAndGet() < MAX_ATTEMPTS) {
            finder.await(this::to, this::failed);
        } else {
            failed(new IllegalStateException("no leader was found"));
        }
    }

    private void lost(@Nullable Endpoint asked) {
        if (asked != null) {
            finder.lost(asked);
        }
    }
}
