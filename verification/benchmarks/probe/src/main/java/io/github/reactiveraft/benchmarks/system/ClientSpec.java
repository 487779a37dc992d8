package io.github.reactiveraft.benchmarks.system;

import java.util.List;

/**
 * The configuration of a client.
 *
 * @param addresses {@code host:port} of all members
 * @param inFlight the most calls that will be under way; queues must hold them
 */
public record ClientSpec(List<String> addresses, int inFlight) {}
