package io.github.reactiveraft.benchmarks.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The configuration of a member.
 *
 * @param number the position of its own address, from 0
 * @param addresses {@code host:port} of all members
 * @param directory an existing directory for its data
 * @param isDurable whether commands are forced to disk (fsync) before they are acknowledged; otherwise the system keeps
 *     them in memory or writes them without fsync
 * @param electionTimeout the shortest; the longest is twice as long. Zero for the system's default
 * @param snapshotEntries the number of commands between snapshots; 0 for the system's default
 * @param ballast additional bytes in each snapshot
 */
public record MemberSpec(
        int number,
        List<String> addresses,
        Path directory,
        boolean isDurable,
        Duration electionTimeout,
        long snapshotEntries,
        Ballast ballast) {

    /** Copies the list. */
    public MemberSpec {
        addresses = List.copyOf(addresses);
    }
}
