package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.util.ByteBufPayload;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class SameClusterCheckTest {
    private static final ClusterId OWN = ClusterId.of(1, 1);
    private static final ClusterId OTHER = ClusterId.of(2, 2);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ScriptedGateway catalog = new ScriptedGateway(1);
    private final VirtualTimeScheduler timers = VirtualTimeScheduler.create();
    private final Connection connection = new Connection();

    /** To a host that tells its id when the test says so. */
    private static final class Connection implements RSocket {
        private final Sinks.One<ClusterId> id = Sinks.one();
        private final Sinks.Empty<Void> closed = Sinks.empty();
        private boolean isDisposed;
        private boolean wasClosedDuringRequest;

        @Override
        public Flux<Payload> requestStream(Payload request) {
            request.release();
            return id.asMono()
                    .map(told -> ByteBufPayload.create(told.toString()))
                    .flux();
        }

        @Override
        public Mono<Payload> requestResponse(Payload request) {
            request.release();
            return id.asMono()
                    .map(ClusterId::toString)
                    .defaultIfEmpty("-")
                    .map(told -> ByteBufPayload.create("h2 " + told + " 3"));
        }

        @Override
        public Mono<Void> onClose() {
            return closed.asMono();
        }

        @Override
        public void dispose() {
            isDisposed = true;
            wasClosedDuringRequest |= id.currentSubscriberCount() > 0;
            closed.tryEmitEmpty();
        }

        @Override
        public boolean isDisposed() {
            return isDisposed;
        }
    }

    private Mono<RSocket> admit() {
        return new SameClusterCheck(catalog, ClientRequest.prefix("shop", HostAdmin.CATALOG_GROUP))
                .admit(connection, timers);
    }

    private void assertAdmitted() {
        StepVerifier.create(admit()).expectNextCount(1).expectComplete().verify(LIMIT);
        assertThat(connection.isDisposed()).isFalse();
    }

    private void join() {
        catalog.identity = ClusterIdentity.of(OWN);
        catalog.ids.tryEmitNext(OWN).orThrow();
    }

    @Test
    void joiningClosesAConnectionToAnotherCluster() {
        connection.id.tryEmitValue(OTHER).orThrow();
        assertAdmitted();

        join();

        assertThat(connection.isDisposed()).isTrue();
    }

    @Test
    void joiningKeepsAConnectionToTheSameCluster() {
        connection.id.tryEmitValue(OWN).orThrow();
        assertAdmitted();
        timers.advanceTimeBy(Duration.ofHours(1));

        join();
        timers.advanceTimeBy(Duration.ofHours(1));

        assertThat(connection.isDisposed()).isFalse();
    }

    @Test
    void earlyConnectionIsClosedWhenItsHostJoinsAnotherClusterLater() {
        assertAdmitted();
        join();

        connection.id.tryEmitValue(OTHER).orThrow();

        assertThat(connection.isDisposed()).isTrue();
    }

    @Test
    void brokenConnectionStopsWaitingForTheJoin() {
        assertAdmitted();
        assertThat(catalog.ids.currentSubscriberCount()).isOne();

        connection.closed.tryEmitError(new ProtocolException("reset")).orThrow();

        assertThat(catalog.ids.currentSubscriberCount()).isZero();
    }

    @Test
    void joinedHostGivesUpOnASilentHost() {
        join();

        StepVerifier.create(admit())
                .then(() -> timers.advanceTimeBy(Duration.ofSeconds(5)))
                .expectError(SocketTimeoutException.class)
                .verify(LIMIT);

        assertThat(connection.isDisposed()).isTrue();
    }

    @Test
    void cancelledCheckClosesTheConnection() {
        join();

        admit().subscribe().dispose();

        assertThat(connection.isDisposed()).isTrue();
        assertThat(connection.wasClosedDuringRequest).isFalse();
    }

    @Test
    void joinedHostDoesNotWaitForAHostWithoutAnId() {
        join();
        connection.id.tryEmitEmpty().orThrow();

        StepVerifier.create(admit())
                .expectErrorMessage("it has not joined a cluster yet")
                .verify(LIMIT);

        assertThat(connection.isDisposed()).isTrue();
    }

    @Test
    void cancellingAfterTheCheckKeepsTheConnection() {
        join();
        connection.id.tryEmitValue(OWN).orThrow();

        StepVerifier.create(admit().flux().take(1))
                .expectNextCount(1)
                .expectComplete()
                .verify(LIMIT);

        assertThat(connection.isDisposed()).isFalse();
    }
}
