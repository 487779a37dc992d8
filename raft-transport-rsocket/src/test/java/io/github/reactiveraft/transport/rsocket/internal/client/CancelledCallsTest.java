package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.rsocket.Payload;
import io.rsocket.util.DefaultPayload;
import io.rsocket.util.EmptyPayload;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Operators;
import reactor.test.StepVerifier;
import reactor.util.context.Context;

/**
 * A call may be cancelled just when its answer comes. A cancelled operator drops the value that it holds, and a dropped
 * payload is never released. So no operator may hold one: payloads are read where RSocket delivers them, and created
 * where RSocket takes them, by {@code map}, which like {@code contextWrite} drops nothing.
 */
class CancelledCallsTest {

    private static final String HOOK = CancelledCallsTest.class.getName();

    private final Set<String> passingPayloads = new ConcurrentSkipListSet<>();
    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final ScriptedGateway gateway = new ScriptedGateway(7);

    private final class Watcher implements CoreSubscriber<Object> {

        private final String operator;
        private final CoreSubscriber<? super Object> next;

        private Watcher(String operator, CoreSubscriber<? super Object> next) {
            this.operator = operator;
            this.next = next;
        }

        @Override
        public Context currentContext() {
            return next.currentContext();
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            next.onSubscribe(subscription);
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public void onNext(Object value) {
            if (value instanceof Payload payload && payload != EmptyPayload.INSTANCE && !isOfSetup(payload)) {
                passingPayloads.add(operator);
            }
            next.onNext(value);
        }

        @Override
        public void onError(Throwable failure) {
            next.onError(failure);
        }

        @Override
        public void onComplete() {
            next.onComplete();
        }
    }

    /** That one is a constant on the heap, and needs no release. */
    private static boolean isOfSetup(Payload payload) {
        return payload instanceof DefaultPayload && payload.getDataUtf8().equals(ClientErrors.WITH_REASONS);
    }

    @BeforeEach
    void watch() {
        Hooks.onEachOperator(HOOK, Operators.lift((operator, next) -> new Watcher(operator.stepName(), next)));
    }

    @AfterEach
    void close() {
        Hooks.resetOnEachOperator(HOOK);
        clients.close();
        peers.close();
    }

    @Test
    void noOperatorOfClientsHoldsAPayload() {
        gateway.watching(from -> Flux.just(new Change<>(from, Bytes.of(new byte[10]))));
        gateway.leads(1, "n1");
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(peers.start("n1", gateway)));

        StepVerifier.create(client.submit("alone"))
                .expectNextCount(1)
                .expectComplete()
                .verify(Peers.SOON);
        StepVerifier.create(client.submitAll(Flux.range(0, 20).map(String::valueOf)))
                .expectNextCount(20)
                .expectComplete()
                .verify(Peers.SOON);
        StepVerifier.create(client.read("q").concatWith(client.read("q", ReadMode.local(ReadToken.at(1)))))
                .expectNextCount(2)
                .expectComplete()
                .verify(Peers.SOON);
        StepVerifier.create(client.watch(1).take(1))
                .expectNextCount(1)
                .expectComplete()
                .verify(Peers.SOON);

        assertThat(passingPayloads).containsExactly("contextWrite", "map");
    }

    @Test
    void noOperatorOfMembersHoldsAPayload() {
        Peers.callUntilAnswered(
                peers.startCaller("n2", "n1", peers.start("n1", Peers::echo)).peer(NodeId.of("n1")));

        assertThat(passingPayloads).containsExactly("contextWrite", "map");
    }
}
