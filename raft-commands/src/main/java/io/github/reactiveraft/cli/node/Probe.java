package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.Health;
import java.util.Locale;

/** The health checks that a node answers over HTTP. */
public enum Probe {
    /** Whether the node should get requests. */
    READY,
    /** Whether the process should go on, rather than be restarted. */
    LIVE;

    /** The answer's JSON. */
    public record Body(String readiness, boolean live, String reason) {

        public static Body of(Health health) {
            return new Body(health.readiness().name().toLowerCase(Locale.ROOT), health.isLive(), health.reason());
        }
    }

    public String path() {
        return "/health/" + name().toLowerCase(Locale.ROOT);
    }

    /** The answer's HTTP status. */
    public int status(Health health) {
        boolean passes = this == READY ? health.isReady() : health.isLive();
        return passes ? 200 : 503;
    }
}
