/**
 * Publishes metrics and traces through Micrometer. Begin with these types:
 *
 * <ul>
 *   <li>{@link io.github.reactiveraft.micrometer.RaftMetrics} registers the meters of a node.
 *   <li>{@link io.github.reactiveraft.micrometer.HostMetrics} registers the meters of a host with many groups.
 *   <li>{@link io.github.reactiveraft.micrometer.ServiceMetrics} adds the failed work, backlogs and quota usage of
 *       services.
 *   <li>{@link io.github.reactiveraft.micrometer.TlsMetrics} adds refusals and the expiry of the certificate.
 *   <li>{@link io.github.reactiveraft.micrometer.RaftObservations} traces commands from the client to the leader.
 * </ul>
 */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
open module io.github.reactiveraft.micrometer {
    requires transitive io.github.reactiveraft.api;
    // The starter brings this module also to applications without Micrometer.
    requires static micrometer.core;
    requires static micrometer.observation;
    requires static io.github.reactiveraft.tables;
    requires static io.github.reactiveraft.transport.rsocket;

    exports io.github.reactiveraft.micrometer;
}
