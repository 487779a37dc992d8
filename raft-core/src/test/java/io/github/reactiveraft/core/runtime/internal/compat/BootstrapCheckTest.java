package io.github.reactiveraft.core.runtime.internal.compat;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest.Introduce;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.HookedStorage;
import io.github.reactiveraft.core.runtime.Wires;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** First starts with a wrong list of members, beside nodes that have the right one. */
class BootstrapCheckTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final NodeId N4 = NodeId.of("n4");

    private final Wires wires = new Wires();
    private final AtomicLong passedMillis = new AtomicLong();
    private final List<RaftNode<Long, Long, Long>> nodes = new ArrayList<>();

    private final NodeTime time = new NodeTime() {
        @Override
        public long nanos() {
            return System.nanoTime() + Duration.ofMillis(passedMillis.get()).toNanos();
        }

        @Override
        public long wallMillis() {
            return 1_000_000 + passedMillis.get();
        }
    };

    @AfterEach
    void close() {
        nodes.forEach(node -> node.close().block(LIMIT));
    }

    @Test
    void nodeThatWasBootstrappedAloneDoesNotServeWhereOthersCountOnIt() {
        RaftNode<Long, Long, Long> first = start(N1, "n1", "n2", "n3");
        start(N2, "n1", "n2", "n3");
        add(first, 5);

        RaftNode<Long, Long, Long> alone = start(N3, "n3");

        assertThat(problem(alone, "n1 with [n1, n2, n3], with data up to index"))
                .contains("n3 with [n3]");
        assertThat(await(alone, status -> status.leader().isEmpty()).role()).isNotEqualTo(Role.LEADER);
        assertThat(add(first, 6)).as("a majority goes on").isEqualTo(11);
        assertThat(first.status().problem()).isEmpty();
    }

    @Test
    void nodeThatWasBootstrappedFirstAndAloneGivesWayToAMajority() {
        RaftNode<Long, Long, Long> alone = start(N3, "n3");
        add(alone, 1);

        RaftNode<Long, Long, Long> first = start(N1, "n1", "n2", "n3");
        start(N2, "n1", "n2", "n3");

        assertThat(add(first, 5)).isEqualTo(5);
        assertThat(problem(alone, "with [n1, n2, n3]")).contains("n3 with [n3], with data up to index");
    }

    /** The others do not know of it, but it knows where they are. */
    @Test
    void nodeThatWasBootstrappedAloneAsksWhoeverItHasAnAddressOf() {
        RaftNode<Long, Long, Long> first = start(N1, "n1", "n2");
        start(N2, "n1", "n2");
        add(first, 5);

        RaftNode<Long, Long, Long> alone = start(N4, end -> end.knowing(N1, N2), "n4");

        assertThat(problem(alone, "[n1, n2], with data")).contains("n4 with [n4]");
        assertThat(add(first, 6)).isEqualTo(11);
    }

    /** It cannot say how it was bootstrapped; but it comes in as one of this cluster. */
    @Test
    void membersOfRelease01AreRecognisedByWhatTheyAsk() {
        UnaryOperator<Wires.End> old = end -> end.answering(BootstrapCheckTest::asRelease01);
        RaftNode<Long, Long, Long> first = start(N1, old, "n1", "n2", "n3");
        start(N2, old, "n1", "n2", "n3");
        add(first, 5);

        // Nor does it ask the others.
        RaftNode<Long, Long, Long> alone = start(N3, old, "n3");

        assertThat(problem(alone, "n3 with [n3]")).contains("with a list that it cannot tell");
        assertThat(add(first, 6)).isEqualTo(11);
    }

    private static RequestHandler asRelease01(RequestHandler server) {
        return (from, request) -> request instanceof Introduce
                ? Mono.just(new Refused(Refused.Reason.MALFORMED, "Request type 12 is not known"))
                : server.handle(from, request);
    }

    /** Whoever wants three members in the place of one, and starts two more, must not lose what the one has. */
    @Test
    void nodeThatHasServedAloneForLongGoesOnAndNewOnesDoNotFoundAClusterBesideIt() {
        RaftNode<Long, Long, Long> alone = start(N3, "n3");
        add(alone, 1);
        passedMillis.addAndGet(Duration.ofMinutes(2).toMillis());
        add(alone, 2);

        RaftNode<Long, Long, Long> first = start(N1, "n1", "n2", "n3");
        RaftNode<Long, Long, Long> second = start(N2, "n1", "n2", "n3");

        assertThat(problem(first, "n3 with [n3], with data")).contains("n1 with [n1, n2, n3], without data");
        assertThat(problem(second, "n3 with [n3], with data")).contains("n2 with [n1, n2, n3], without data");
        assertThat(first.status().lastIndex()).isZero();
        assertThat(add(alone, 4)).isEqualTo(7);
    }

    @Test
    void nodeWithAMemberTooManyIsToldByTheOthers() {
        RaftNode<Long, Long, Long> first = start(N1, "n1", "n2", "n3");
        start(N2, "n1", "n2", "n3");
        add(first, 5);

        RaftNode<Long, Long, Long> additional = start(N4, "n1", "n2", "n3", "n4");

        assertThat(problem(additional, "n1 with [n1, n2, n3], with data")).contains("n4 with [n1, n2, n3, n4]");
        assertThat(add(first, 6)).isEqualTo(11);
    }

    private RaftNode<Long, Long, Long> start(NodeId id, String... members) {
        return start(id, end -> end, members);
    }

    private RaftNode<Long, Long, Long> start(NodeId id, UnaryOperator<Wires.End> changed, String... members) {
        RaftSettings settings = RaftSettings.of(spec -> spec.cluster("test")
                .node(id.value())
                .members(members)
                .timing(Duration.ofMillis(20), Duration.ofMillis(100), Duration.ofMillis(200)));
        RaftNode<Long, Long, Long> node = Objects.requireNonNull(RaftServer.of(new Adder(), settings)
                .transport(changed.apply(wires.transport(id)))
                .storage(new HookedStorage())
                .time(time)
                .start()
                .block(LIMIT));
        nodes.add(node);
        return node;
    }

    private static long add(RaftNode<Long, Long, Long> node, long value) {
        return Objects.requireNonNull(node.submit(value)
                .retryWhen(Retry.fixedDelay(1_000, Duration.ofMillis(20))
                        .scheduler(Schedulers.boundedElastic())
                        .filter(failure -> failure instanceof RaftException refused && refused.isDefinitelyNotDone()))
                .block(LIMIT));
    }

    /** Why the node does not serve, once it knows so much. */
    private static String problem(RaftNode<Long, Long, Long> node, String part) {
        RaftException problem =
                await(node, status -> message(status).contains(part)).problem().orElseThrow();
        assertThat(problem).isInstanceOf(RaftException.Unavailable.class);
        return String.valueOf(problem.getMessage());
    }

    private static String message(RaftStatus status) {
        return status.problem().map(Throwable::getMessage).orElse("");
    }

    private static RaftStatus await(RaftNode<Long, Long, Long> node, Predicate<RaftStatus> wanted) {
        return Objects.requireNonNull(node.statuses().filter(wanted).blockFirst(LIMIT));
    }
}
