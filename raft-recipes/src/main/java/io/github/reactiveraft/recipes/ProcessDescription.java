package io.github.reactiveraft.recipes;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** How a session describes its client unless the application says something else. */
final class ProcessDescription {
    /** As in {@code 4711@billing-7d9f}. */
    static final String TEXT = ProcessHandle.current().pid() + "@" + host();

    private ProcessDescription() {}

    /** Asks the system first, because {@link InetAddress#getLocalHost} may wait for a name server. */
    private static String host() {
        Path linux = Path.of("/proc/sys/kernel/hostname");
        try {
            String name = Files.isReadable(linux)
                    ? Files.readString(linux).strip()
                    : InetAddress.getLocalHost().getHostName();
            return name.substring(0, Math.min(name.length(), Limits.DESCRIPTION_LENGTH / 2));
        } catch (IOException unknown) {
            return "unknown-host";
        }
    }
}
