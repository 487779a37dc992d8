package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.CloseHooks;
import io.github.reactiveraft.tables.ServiceClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;

/** What happens when the shutdown begins, before the web server and the executors wait for their work. */
final class ShutdownListener implements ApplicationListener<ContextClosedEvent>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(ShutdownListener.class);

    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(5);

    private final ConfigurableApplicationContext context;
    private final WatchShutdown watches;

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
        if (context.getBeanFactory().containsSingleton(RaftAutoConfiguration.CLIENT)) {
            Member.of(context)
                    .ifPresent(member -> member.host().replicas().subscribe(replica -> handOver(replica.node())));
        }
        // A test slice does not wait for its workers, because its virtual time would not pass during the wait.
        if (!context.containsBean(ClientRegistrar.TIMERS)) {
            stopWorkers();
        }
        watches.end();
    }

    /** Stops the workers of durable consumers and waits, before other listeners and beans close what effects use. */
    private void stopWorkers() {
        Duration grace = Binder.get(context.getEnvironment())
                .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElse(DEFAULT_GRACE);
        List<Mono<Void>> stops = new ArrayList<>();
        watches.workers().forEach(worker -> stops.add(worker.stop(grace)));
        for (String name : context.getBeanNamesForType(ServiceClient.class, false, false)) {
            if (context.getBeanFactory().getSingleton(name) instanceof ServiceClient client) {
                // A mock returns null.
                Optional.ofNullable(client.stopWorkers(grace)).ifPresent(stops::add);
            }
        }
        try {
            // Waits in real time, as a client's timeout may be virtual. Reactor refuses block() on some threads.
            Mono.when(stops).toFuture().get(grace.plus(CloseHooks.LIMIT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException failure) {
            LOG.warn("The workers of durable consumers have not stopped, so effects may be repeated", failure);
        }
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
