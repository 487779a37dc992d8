package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A cluster of one on real threads, for the adapters, which block. Its clocks can skip ahead. */
public final class RealNode implements NodeTime, AutoCloseable {

    private final AtomicLong skippedMillis = new AtomicLong();
    private final List<Recipes> opened = new CopyOnWriteArrayList<>();
    private final RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node = RaftServer.of(
                    new RecipeMachine(),
                    RaftSettings.of(s -> s.cluster("adapters")
                            .node("n1")
                            .members("n1")
                            .timing(Duration.ofMillis(5), Duration.ofMillis(10), Duration.ofMillis(20))
                            .diskStall(Duration.ofHours(1))))
            .transport(RSocketRaftTransport.listening("127.0.0.1:0"))
            .storage(new MemoryStorage())
            .time(this)
            .start()
            .blockOptional()
            .orElseThrow();

    /** With a session of their own, like those of another process. */
    public Recipes recipes() {
        return recipes(UnaryOperator.identity());
    }

    /** Each of their commands passes through the operator. */
    @SuppressWarnings("unchecked")
    public Recipes recipes(UnaryOperator<Mono<?>> commands) {
        Object client = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RaftClient.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(node, arguments);
                    return method.getName().equals("submit") ? commands.apply((Mono<?>) result) : result;
                });
        Recipes recipes =
                Recipes.over((RaftClient<RecipeMessage, RecipeMessage, RecipeMessage>) client, Duration.ofMinutes(10));
        opened.add(recipes);
        return recipes;
    }

    /** Moves the log's time, and lets expire what is due. */
    public void skip(Duration time) {
        skippedMillis.addAndGet(time.toMillis());
        recipes().counter("skips").add(1).block();
    }

    @Override
    public long nanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(skippedMillis.get());
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis() + skippedMillis.get();
    }

    @Override
    public void close() {
        Flux.fromIterable(opened).concatMap(Recipes::close).then(node.close()).block();
    }
}
