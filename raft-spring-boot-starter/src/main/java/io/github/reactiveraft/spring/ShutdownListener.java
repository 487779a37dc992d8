package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.CloseHooks;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.client.ConsumerWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/** What happens when the shutdown begins, and what happens once requests and tasks have finished. */
final class ShutdownListener implements ApplicationListener<ContextClosedEvent>, Ordered, SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownListener.class);

    /** The wait for running effects. It is short, because no other effect of their consumer begins meanwhile. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /**
     * A shutdown that has not ended a worker by then may be waiting for its effects, so the worker goes on. This is
     * more than the 2 s in which Reactor Netty's resources stop.
     */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /**
     * After the web server and the executors, whose requests and tasks may wait for effects. Before the phase 0, in
     * which plain lifecycle beans such as connection factories stop.
     */
    private static final int PHASE = 1;

    private final ConfigurableApplicationContext context;
    private final WatchShutdown watches;
    private volatile boolean hasWorkersToStop;

    ShutdownListener(ConfigurableApplicationContext context, WatchShutdown watches) {
        this.context = context;
        this.watches = watches;
    }

    /** Before listeners that wait, such as the one for {@code @Scheduled}. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (!context.equals(event.getApplicationContext())) {
            return;
        }
        watches.end();
        if (context.getBeanFactory().containsSingleton(RaftAutoConfiguration.CLIENT)) {
            Member.of(context)
                    .ifPresent(member -> member.host().replicas().subscribe(replica -> handOver(replica.node())));
        }
        // A test slice does not wait for its workers, because its virtual time would not pass during the wait.
        hasWorkersToStop = !context.containsBean(ClientRegistrar.TIMERS);
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void start() {}

    /** True only during the shutdown: the workers of a context that is only paused or stopped go on. */
    @Override
    public boolean isRunning() {
        return hasWorkersToStop;
    }

    /** Pauses the workers of durable consumers and waits, before Spring closes the beans that effects use. */
    @Override
    public void stop() {
        hasWorkersToStop = false;
        CompletableFuture<Boolean> isLate = new CompletableFuture<>();
        Context pausing =
                ConsumerWorker.pausingUntil(Mono.fromFuture(isLate, true).then());
        List<Mono<Void>> stops = new ArrayList<>();
        watches.workers().forEach(worker -> stops.add(worker.stop(GRACE, pausing)));
        for (String name : context.getBeanNamesForType(ServiceClient.class, false, false)) {
            if (context.getBeanFactory().getSingleton(name) instanceof ServiceClient client) {
                // A mock returns null.
                Optional.ofNullable(client.stopWorkers(GRACE)).ifPresent(stops::add);
            }
        }
        try {
            // Waits in real time, as a client's timeout may be virtual. Reactor refuses block() on some threads.
            Mono.when(stops)
                    .contextWrite(pausing)
                    .toFuture()
                    .get(GRACE.plus(CloseHooks.LIMIT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failure) {
            LOG.warn("The workers of durable consumers have not stopped, so effects may be repeated", failure);
        }
        var unused = isLate.completeOnTimeout(true, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The process may be killed before it gets to close its member, if something else holds up the shutdown. */
    private static void handOver(RaftNode<?, ?, ?> node) {
        if (node.status().role() == Role.LEADER) {
            node.admin()
                    .transferLeadership()
                    .subscribe(
                            leader -> {},
                            failure -> LOG.debug("node={} leads until it closes: {}", node.id(), failure.toString()));
        }
    }
}
