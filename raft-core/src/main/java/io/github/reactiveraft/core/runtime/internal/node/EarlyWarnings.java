package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns of what is about to run out in a process: its memory budget and its certificate. Nothing fails yet, so the
 * diagnosis stays healthy, and only its sentence has these warnings. For any thread.
 */
record EarlyWarnings(NodeId self, RaftTransport transport, NodeTime time) {

    private static final Duration LONGEST_NOTICE = Duration.ofDays(14);

    /**
     * A certificate is not reported while more than its lifetime divided by this is left. Tools renew it when a third
     * or half is left, however short that is.
     */
    private static final int LIFETIME_PARTS = 5;

    /** @param accounts those of all replicas that the report covers */
    Stream<Problem> of(Stream<HeapAccount> accounts) {
        Instant now = Instant.ofEpochMilli(time.wallMillis());
        Optional<Problem> ofHeap = accounts.flatMap(account -> account.warning().stream())
                .findFirst()
                .map(predicate -> problem(ProblemCode.HEAP_LOW, predicate));
        Optional<Problem> ofCertificate = transport.certificates().stream()
                .filter(one ->
                        isDue(one.getNotBefore().toInstant(), one.getNotAfter().toInstant(), now))
                .map(one -> one.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .map(end -> problem(
                        ProblemCode.CERTIFICATE_EXPIRING,
                        "has a certificate that is valid only until " + end
                                + ": see 'Renew a certificate' in docs/operate/security.md"));
        return Stream.concat(ofHeap.stream(), ofCertificate.stream());
    }

    static boolean isDue(Instant start, Instant end, Instant now) {
        Duration left = Duration.between(now, end);
        return left.compareTo(LONGEST_NOTICE) < 0
                && left.compareTo(Duration.between(start, end).dividedBy(LIFETIME_PARTS)) < 0;
    }

    private Problem problem(ProblemCode code, String predicate) {
        return Problem.of(code, null, self, self + " " + predicate);
    }
}
