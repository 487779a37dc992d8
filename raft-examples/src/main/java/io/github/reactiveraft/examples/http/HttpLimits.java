package io.github.reactiveraft.examples.http;

import java.time.Duration;

/**
 * Limits of the HTTP server, so that many or slow clients cannot exhaust the memory.
 *
 * @param connectionCount the most open connections, default 1,024; for another one, the one that is idle longest is
 *     closed
 * @param watcherCount the most of them that may watch, default 64; another one gets 503
 * @param bodyBytes the largest request body, default 8 KiB; no request needs one
 * @param request the longest time from a request's first byte to its last, default 10 s; then it gets 408
 * @param answer the longest wait for the cluster's answer, default 5 s, enough for ten elections; then the outcome of
 *     an add is unknown
 * @param heartbeat the time between two comments to a watcher, which let both ends notice a dead connection, default 15
 *     s
 */
public record HttpLimits(
        int connectionCount, int watcherCount, int bodyBytes, Duration request, Duration answer, Duration heartbeat) {

    /** The most connections that may wait for an answer; another request gets 503. So a probe always finds room. */
    public int busyCount() {
        return connectionCount - connectionCount / 4;
    }

    public static HttpLimits defaults() {
        return new HttpLimits(
                1024, 64, 8 * 1024, Duration.ofSeconds(10), Duration.ofSeconds(5), Duration.ofSeconds(15));
    }
}
