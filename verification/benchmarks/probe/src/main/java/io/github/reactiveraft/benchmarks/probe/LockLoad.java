package io.github.reactiveraft.benchmarks.probe;

import java.time.Duration;

/**
 * Clients that take locks and give them back, each as fast as it can.
 *
 * @param clients how many take part
 * @param names the number of different locks; clients wait for each other only if there are fewer locks than clients
 * @param locks how often a lock is taken, by all clients together
 * @param hold how long it is held
 */
public record LockLoad(int clients, int names, int locks, Duration hold) {

    /** The question that makes a {@link LoadMain} run it. */
    public Words words() {
        return Words.of("locks")
                .with("clients", clients)
                .with("names", names)
                .with("locks", locks)
                .with("hold", hold);
    }

    static LockLoad of(Words words) {
        return new LockLoad(
                words.count("clients"), words.count("names"), words.count("locks"), Duration.parse(words.text("hold")));
    }
}
