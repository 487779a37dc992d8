package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs refused requests, once per reason and sender. Somebody should look, but a misconfigured peer must not fill the
 * disk with log lines, nor the memory with made-up names.
 */
public final class RefusalLog {

    static final int MAX_LOGGED = 256;

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);

    private static final Pattern PORT = Pattern.compile(":\\d+$");

    private final String node;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    RefusalLog(String node) {
        this.node = node;
    }

    /**
     * Logs the first refusal of its kind, and returns whether it was that. Ignores the port, which changes with every
     * connection.
     *
     * @param from the sender, with its address at the end
     */
    boolean log(Refused refusal, String from) {
        String message = PrintableText.of(refusal.message());
        // Concurrent threads may each add one more, which does no harm.
        if (seen.size() < MAX_LOGGED
                && seen.add(refusal.reason() + " " + PORT.matcher(from).replaceFirst(""))) {
            LOG.warn(
                    "Refusing requests, logged once: node={} reason={} from={}: {}",
                    node,
                    refusal.reason(),
                    from,
                    message);
            return true;
        }
        LOG.debug("Refused: node={} reason={} from={}: {}", node, refusal.reason(), from, message);
        return false;
    }
}
