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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.reactivestreams.Subscriber;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/** What happens when the shutdown begins, and what happens once requests and tasks have finished. */
final class ShutdownListener implements ApplicationListener<ContextClosedEvent>, Ordered, SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownListener.class);

    /** The wait for running effects. It is short, because no other effect of their consumer begins meanwhile. */
    private static final Duration GRACE = Duration.ofSeconds(5);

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

    /** True only during the shutdown: a context that is paused or stopped may go on, but a stopped worker does not. */
    @Override
    public boolean isRunning() {
        return hasWorkersToStop;
    }

    /** Stops the workers of durable consumers and waits, before Spring closes the beans that effects use. */
    @Override
    public void stop() {
        hasWorkersToStop = false;
        Optional<String> need = laterNeed();
        if (need.isPresent()) {
            if (!watches.workers().isEmpty()) {
                LOG.warn(
                        "Because {}, the workers of durable consumers go on, and running effects will be repeated."
                                + " Call stopWorkers as soon as nothing waits for effects any more",
                        need.get());
            }
            return;
        }
        if (!watches.workers().isEmpty()) {
            LOG.info("The workers of durable consumers stop. If a bean still needs them, let it depend on their beans");
        }
        Context unasked = ConsumerWorker.unasked(Context.empty());
        List<Mono<Void>> stops = new ArrayList<>();
        watches.workers().forEach(worker -> stops.add(worker.stop(GRACE, unasked)));
        for (String name : context.getBeanNamesForType(ServiceClient.class, false, false)) {
            if (context.getBeanFactory().getSingleton(name) instanceof ServiceClient client) {
                // A mock returns null.
                Optional.ofNullable(client.stopWorkers(GRACE)).ifPresent(stops::add);
            }
        }
        try {
            // Waits in real time, as a client's timeout may be virtual. Reactor refuses block() on some threads.
            Mono.when(stops)
                    .contextWrite(unasked)
                    .toFuture()
                    .get(GRACE.plus(CloseHooks.LIMIT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failure) {
            LOG.warn("The workers of durable consumers have not stopped, so effects may be repeated", failure);
        }
    }

    /** Why the application needs its workers while its beans are destroyed. */
    private Optional<String> laterNeed() {
        if (awaitsTermination("execution") || awaitsTermination("scheduling")) {
            return Optional.of("await-termination is set");
        }
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (String name : beans.getSingletonNames()) {
            Object bean = beans.getSingleton(name);
            String[] users = beans.getDependentBeans(name);
            // The bean of a worker is what subscribe() has returned.
            if (bean instanceof Disposable && bean instanceof Subscriber && users.length > 0) {
                return Optional.of("the bean " + users[0] + " depends on the subscription " + name);
            } else if (bean instanceof ThreadPoolTaskExecutor executor && isStillWorking(executor)) {
                return Optional.of("the executor " + name + " still runs tasks");
            }
        }
        return Optional.empty();
    }

    /** An executor that waits for its tasks only when it is destroyed has not been paused by now. */
    private static boolean isStillWorking(ThreadPoolTaskExecutor executor) {
        return executor.isRunning() && executor.getActiveCount() > 0;
    }

    /** With {@code await-termination}, an executor of Spring Boot waits for its tasks only when it is destroyed. */
    private boolean awaitsTermination(String kind) {
        return Binder.get(context.getEnvironment())
                .bind("spring.task." + kind + ".shutdown.await-termination", Boolean.class)
                .orElse(false);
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
