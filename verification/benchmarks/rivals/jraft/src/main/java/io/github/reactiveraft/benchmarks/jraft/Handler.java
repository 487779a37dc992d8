package io.github.reactiveraft.benchmarks.jraft;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import io.github.reactiveraft.benchmarks.rivals.Daemons;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;

/** Serves one type of the requests of clients. */
record Handler<T>(Class<T> type, Executor executor, BiConsumer<RpcContext, T> action) implements RpcProcessor<T> {

    /** These threads only add to the queue of a node, so one for each core is enough. */
    static Executor threads() {
        return Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(), Daemons.named("requests"));
    }

    @Override
    public void handleRequest(RpcContext context, T request) {
        action.accept(context, request);
    }

    @Override
    public String interest() {
        return type.getName();
    }
}
