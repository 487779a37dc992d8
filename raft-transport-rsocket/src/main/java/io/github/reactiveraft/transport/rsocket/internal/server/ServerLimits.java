package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.transport.rsocket.internal.connection.MemoryBudget;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limits of a node for what others send.
 *
 * @param connectionCount accepted connections; 0 for half of the descriptors that the process may still open
 * @param memoryBytes of all requests and answers together; 0 for a share of what the JVM has
 */
public record ServerLimits(int connectionCount, long memoryBytes) {

    private static final Logger LOG = LoggerFactory.getLogger(ServerLimits.class);

    /** Used if the number of file descriptors is unknown. */
    private static final int DEFAULT_CONNECTIONS = 8_192;

    private static final int MIN_CONNECTIONS = 8;

    /** A command exists several times at once: as received, in the log, decoded, and for each member it is sent to. */
    private static final int MEMORY_SHARE = 8;

    static ServerLimits byDefault() {
        return new ServerLimits(0, 0);
    }

    public ServerLimits withConnections(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("connections takes 1 or more, but is " + count);
        }
        return new ServerLimits(count, memoryBytes);
    }

    public ServerLimits withMemory(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException("memory takes 1 byte or more, but is " + bytes);
        }
        return new ServerLimits(connectionCount, bytes);
    }

    /** By default half of the free descriptors: the log, connections to members and other code need some, too. */
    int connections() {
        if (connectionCount > 0) {
            return connectionCount;
        }
        try {
            long free = descriptors("getMaxFileDescriptorCount") - descriptors("getOpenFileDescriptorCount");
            return (int) Math.max(MIN_CONNECTIONS, Math.min(Integer.MAX_VALUE, free / 2));
        } catch (ReflectiveOperationException | IllegalArgumentException unknown) {
            LOG.debug("The number of file descriptors is unknown: accepting up to {} connections", DEFAULT_CONNECTIONS);
            return DEFAULT_CONNECTIONS;
        }
    }

    /** Uses reflection because not all JVMs have this interface, nor all systems such a limit. */
    private static long descriptors(String which) throws ReflectiveOperationException {
        Object count = Class.forName("com.sun.management.UnixOperatingSystemMXBean")
                .getMethod(which)
                .invoke(ManagementFactory.getOperatingSystemMXBean());
        return count instanceof Long known ? known : 0;
    }

    /** By default an eighth of the heap, or of the direct memory if there is less of that. */
    MemoryBudget budget() {
        return new MemoryBudget(
                memoryBytes > 0
                        ? memoryBytes
                        : Math.min(Runtime.getRuntime().maxMemory(), PlatformDependent.maxDirectMemory())
                                / MEMORY_SHARE);
    }
}
