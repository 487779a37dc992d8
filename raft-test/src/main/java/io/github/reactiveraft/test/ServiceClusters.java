package io.github.reactiveraft.test;

import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Creates clients for a simulated cluster that runs a {@link Service}, and deploys other releases of the service. */
public final class ServiceClusters {

    private ServiceClusters() {}

    /**
     * Creates a {@link ServiceClient} on top of {@link RaftCluster#client}. Its calls advance virtual time until their
     * results arrive.
     *
     * @param name identifies the client in the simulated network
     */
    public static ServiceClient client(
            RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster, String name) {
        return ServiceClient.of(cluster.client(name), new DrivingScheduler(cluster));
    }

    /**
     * Creates a {@link ServiceClient} on top of {@link RaftCluster#backgroundClient}, so calling {@code subscribe()} on
     * its publishers does not advance virtual time. Use it to run {@code follow}, {@code events} and {@code consume} in
     * the background.
     *
     * @param name identifies the client in the simulated network
     */
    public static ServiceClient backgroundClient(
            RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster, String name) {
        return ServiceClient.of(cluster.backgroundClient(name), cluster.scheduler());
    }

    /**
     * Restarts a node with another release of the service, which it keeps from then on. The cluster goes on comparing
     * the results, changes and states of all nodes.
     */
    public static void deploy(ClusterNode<ServiceMessage, ServiceMessage, ServiceMessage> node, Service release) {
        node.restartWith(release::machine);
    }

    /** Moves time while a client pauses between two attempts, as it does during a migration. */
    private record DrivingScheduler(RaftCluster<?, ?, ?> cluster) implements Scheduler {

        @Override
        public Disposable schedule(Runnable task) {
            return cluster.scheduler().schedule(task);
        }

        /** If the run has failed, the client's next attempt gets the failure. */
        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return cluster.drive(Mono.delay(Duration.ofNanos(unit.toNanos(delay)), cluster.scheduler()))
                    .subscribe(due -> task.run(), failure -> task.run());
        }

        @Override
        public Worker createWorker() {
            return cluster.scheduler().createWorker();
        }
    }
}
