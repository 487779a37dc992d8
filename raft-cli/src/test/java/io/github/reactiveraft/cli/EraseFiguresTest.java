package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.NodeId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** What {@code raft erase} lists if the figures of a leader are outdated or missing. */
@Tag("slow")
class EraseFiguresTest extends HostFixture {

    private volatile CompletableFuture<Boolean> secondHostMayApply = CompletableFuture.completedFuture(true);
    private volatile boolean hasFigures = true;
    private final AtomicBoolean transfersWhenAsked = new AtomicBoolean();

    /** Has an expired row from the command "expire" on. */
    private final class Store extends ForwardingStateMachine<String, String, String>
            implements BlockingStateMachine<String, String, String> {

        private final int host;
        private boolean hasExpiredRow;

        Store(int host) {
            super(new Echo());
            this.host = host;
        }

        @Override
        public String apply(String command, ApplyContext<String> context) {
            if (host == 2) {
                secondHostMayApply.join();
            }
            hasExpiredRow |= command.equals("expire");
            return super.apply(command, context);
        }

        @Override
        public Map<String, Long> figures() {
            if (host == 1 && transfersWhenAsked.getAndSet(false)) {
                first().group("a", new Echo())
                        .admin()
                        .transferLeadership(NodeId.of("h2"))
                        .block(LIMIT);
                secondHostMayApply.complete(true);
            }
            if (!hasFigures) {
                throw new IllegalStateException("The figures cannot be read");
            }
            return hasExpiredRow ? Map.of("copies expired-rows", 1L) : Map.of("failed", 1L);
        }

        @Override
        public void clear() {
            hasExpiredRow = false;
        }

        @Override
        public Mono<Void> eraseRemoved() {
            return Mono.empty();
        }
    }

    private void create(int hostCount) {
        moreKinds = server -> {
            int host = running.size() + 1;
            return server.kind("store", group -> new Store(host));
        };
        bootstrap(hostCount);
        raft("groups create a --kind store --timeout 60s --replicas " + hostCount)
                .done();
    }

    private void expireWhileTheFollowerIsBehind() {
        electionTimeout = ABOVE_ANY_PAUSE;
        create(2);
        raft("transfer h1 --group a --timeout 60s").done();
        write("a", "first");
        secondHostMayApply = new CompletableFuture<>();
        write("a", "holds up the follower");
        write("a", "tells it that the former is committed");
        write("a", "expire");
    }

    @Test
    void leaderThatChangesDuringTheCountHidesNoCopy() {
        try {
            expireWhileTheFollowerIsBehind();
            transfersWhenAsked.set(true);

            assertThat(raft("erase --group a --timeout 60s").done()).contains("remain in rows that have expired");
            assertThat(transfersWhenAsked).isFalse();
        } finally {
            secondHostMayApply.complete(true);
        }
    }

    @Test
    void newLeaderThatIsBehindHidesNoCopy() {
        try {
            expireWhileTheFollowerIsBehind();
            raft("transfer h2 --group a").done();
        } finally {
            // This is a slow disk.
            secondHostMayApply.completeOnTimeout(true, 700, TimeUnit.MILLISECONDS);
        }

        assertThat(raft("erase --group a --timeout 60s").done()).contains("remain in rows that have expired");
    }

    @Test
    void figuresOfAnApplicationAreNotTakenForThoseOfAService() {
        create(1);

        assertThat(raft("erase --group a").done()).doesNotContain("failed work");
    }

    @Test
    void allKindsOfCopiesAreListedIfTheLeaderHasNoFigures() {
        create(1);
        write("a", "expire");
        hasFigures = false;

        assertThat(raft("erase --group a").done()).contains("expired rows", "retired fields", "failed work");
    }
}
