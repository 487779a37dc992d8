package io.github.reactiveraft.benchmarks.system;

import java.util.List;

/** A client of many groups. The calls of operators block until they are done; the harness limits the wait. */
public interface GroupClient {

    /** Creates what sends the commands of one group. */
    Caller caller(String group);

    /** Creates groups until there are so many, unless the system has {@link GroupHost#open} for that. */
    default void create(int count) {}

    /** Resumes balancing and waits for its end, if the system balances its groups. */
    default void balance() {}

    /** Pauses balancing, if the system balances its groups. */
    default void pauseBalancing() {}

    /** Adds running hosts, whose numbers begin with {@code first}. */
    default void addHosts(int first, List<String> addresses) {
        throw new UnsupportedOperationException("This system does not place groups");
    }

    /** Drains and removes hosts, whose numbers begin with {@code first}. */
    default void removeHosts(int first, int count) {
        throw new UnsupportedOperationException("This system does not place groups");
    }
}
