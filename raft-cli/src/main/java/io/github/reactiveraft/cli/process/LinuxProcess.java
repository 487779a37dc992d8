package io.github.reactiveraft.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What Linux tells about a process beyond {@link ProcessHandle}.
 *
 * @param isZombie whether it has ended, and waits for its parent to collect the exit code
 * @param isInForeground whether its terminal sends it Ctrl-C
 */
record LinuxProcess(long pid, boolean isZombie, long session, boolean isInForeground) {

    /** Empty on other systems, and if the process is gone. */
    static Optional<LinuxProcess> of(ProcessHandle process) {
        return read(process.pid(), "stat").map(status -> {
            // After the name: state, parent, process group, session, terminal, and the terminal's foreground group.
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            return new LinuxProcess(
                    process.pid(), fields[0].equals("Z"), Long.parseLong(fields[3]), fields[2].equals(fields[5]));
        });
    }

    /** Whether it was started with this {@code NAME=value}. False for a process of another user. */
    boolean hasVariable(String assignment) {
        return read(pid, "environ")
                .filter(all -> List.of(all.split("\0", -1)).contains(assignment))
                .isPresent();
    }

    private static Optional<String> read(long pid, String file) {
        try {
            return Optional.of(Files.readString(Path.of("/proc/" + pid, file), StandardCharsets.ISO_8859_1))
                    .filter(text -> !text.isEmpty());
        } catch (IOException goneOrHidden) {
            return Optional.empty();
        }
    }
}
