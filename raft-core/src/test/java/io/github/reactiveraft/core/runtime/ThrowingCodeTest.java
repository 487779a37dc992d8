package io.github.reactiveraft.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.Fatal;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.ResultLost;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.session.GatewayClient;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.core.replicated.Replica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

/**
 * Whatever the application's code throws, an Error too, costs what it was called for; only apply and restore end a
 * node.
 */
class ThrowingCodeTest extends NodeFixture {

    private static final long BAD = 13;

    static Stream<Throwable> thrown() {
        return Stream.of(
                new IllegalStateException("a bug of the application"),
                new StackOverflowError("a bug of the application"),
                new NoClassDefFoundError("a class of the application"),
                new IOException("checked, and thrown all the same"));
    }

    /** The same in both directions of a codec. */
    static Stream<Arguments> thrownByCodecs() {
        return thrown().flatMap(thrown -> Stream.of(Arguments.of(true, thrown), Arguments.of(false, thrown)));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T, X extends Throwable> T raise(Throwable thrown) throws X {
        throw (X) thrown;
    }

    /** Throws for one value, in one direction. */
    private static Codec<Long> fragile(boolean writes, Throwable thrown) {
        return Codec.of(
                value -> writes && value == BAD
                        ? ThrowingCodeTest.<byte[], RuntimeException>raise(thrown)
                        : Codec.int64().encode(value),
                bytes -> {
                    long value = Codec.int64().decode(bytes);
                    return !writes && value == BAD ? ThrowingCodeTest.<Long, RuntimeException>raise(thrown) : value;
                });
    }

    private static Adder adder(Codec<Long> commands, Codec<Long> queries, Codec<Long> results) {
        return new Adder() {
            @Override
            public Codec<Long> commandCodec() {
                return commands;
            }

            @Override
            public Codec<Long> queryCodec() {
                return queries;
            }

            @Override
            public Codec<Long> resultCodec() {
                return results;
            }
        };
    }

    private RaftClient<Long, Long, Long> client() {
        ClientGateway gateway = Objects.requireNonNull(server.handler()).clients();
        return new GatewayClient<>(machine, gateway, ClientBounds.defaults(), bench.clock, Mono.empty());
    }

    @ParameterizedTest
    @MethodSource("thrownByCodecs")
    void codecOfCommandsCostsTheCommandAndNothingGetsIntoTheLog(boolean writes, Throwable thrown) {
        machine = adder(fragile(writes, thrown), Codec.int64(), Codec.int64());
        RaftNode<Long, Long, Long> node = lead();

        StepVerifier.create(node.submit(BAD)).verifyError(Rejected.class);
        StepVerifier.create(client().submit(BAD)).verifyError(Rejected.class);

        StepVerifier.create(node.submit(4L)).expectNext(4L).verifyComplete();
        StepVerifier.create(client().submit(5L)).expectNext(9L).verifyComplete();
    }

    @ParameterizedTest
    @MethodSource("thrownByCodecs")
    void codecOfQueriesCostsTheRead(boolean writes, Throwable thrown) {
        machine = adder(Codec.int64(), fragile(writes, thrown), Codec.int64());
        lead();

        StepVerifier.create(client().read(BAD)).verifyError(Rejected.class);

        StepVerifier.create(client().read(4L)).expectNext(4L).verifyComplete();
    }

    @ParameterizedTest
    @MethodSource("thrownByCodecs")
    void codecOfResultsCostsTheResultOfWhatIsDone(boolean writes, Throwable thrown) {
        machine = adder(Codec.int64(), Codec.int64(), fragile(writes, thrown));
        RaftNode<Long, Long, Long> node = lead();
        RaftClient<Long, Long, Long> client = client();
        StepVerifier watching =
                StepVerifier.create(client.watch(1)).expectError(Rejected.class).verifyLater();

        StepVerifier.create(client.submit(BAD)).verifyError(ResultLost.class);
        StepVerifier.create(client.read(0L)).verifyError(Rejected.class);

        watching.verify();
        StepVerifier.create(node.submit(0L)).expectNext(BAD).verifyComplete();
        StepVerifier.create(client.submit(1L)).expectNext(BAD + 1).verifyComplete();
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void queryCostsTheRead(Throwable thrown) {
        machine = new Adder() {
            @Override
            public Long query(Long query) {
                return query == BAD ? ThrowingCodeTest.<Long, RuntimeException>raise(thrown) : super.query(query);
            }
        };
        RaftNode<Long, Long, Long> node = lead();

        StepVerifier.create(node.read(BAD)).verifyError(Rejected.class);
        StepVerifier.create(client().read(BAD)).verifyError(Rejected.class);

        StepVerifier.create(node.read(4L)).expectNext(4L).verifyComplete();
    }

    /** Reactor's operators pass on what they take for fatal to whoever signals. */
    @ParameterizedTest
    @MethodSource("thrown")
    void subscriberCostsItsSubscription(Throwable thrown) {
        RaftNode<Long, Long, Long> node = lead();
        RaftClient<Long, Long, Long> client = client();
        List<Supplier<Publisher<?>>> all = List.of(
                () -> node.submit(1L),
                () -> node.submitAll(Flux.just(1L, 1L)),
                () -> node.read(1L),
                () -> node.read(Adder.POISON),
                () -> node.watch(),
                () -> node.watch(1),
                () -> node.statuses(),
                () -> node.roles(),
                () -> node.leaders(),
                () -> node.admin().memberStatuses(),
                () -> client.submit(1L),
                () -> client.submitAll(Flux.just(1L, 1L)),
                () -> client.read(1L),
                () -> client.read(Adder.POISON),
                () -> client.watch(1),
                () -> client.leaders());

        for (Supplier<Publisher<?>> each : all) {
            for (String when : List.of("onSubscribe", "onNext", "onError", "onComplete")) {
                each.get().subscribe(new Throwing(when, thrown));
                hearOfIt(each.get(), thrown);
                StepVerifier.create(node.submit(0L)).expectNextCount(1).verifyComplete();
            }
        }

        assertThat(node.status().role()).isEqualTo(Role.LEADER);
        assertThat(heard)
                .as("told what they threw, and nothing else but that there is no answer")
                .hasSize(4 * all.size())
                .allMatch(failure -> failure.equals(thrown) || failure instanceof Rejected);
    }

    /** A function behind an operator. */
    private void hearOfIt(Publisher<?> publisher, Throwable thrown) {
        Flux.from(publisher)
                .map(value -> ThrowingCodeTest.<Object, RuntimeException>raise(thrown))
                .subscribe(value -> {}, heard::add);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void subscribersThatThrowWhenTheNodeEndsDoNotHoldItUp(Throwable thrown) {
        RaftNode<Long, Long, Long> node = lead();
        for (String when : List.of("onNext", "onError", "onComplete")) {
            node.terminated().subscribe(new Throwing(when, thrown));
            node.statuses().subscribe(new Throwing(when, thrown));
            node.leaders().subscribe(new Throwing(when, thrown));
            node.watch().subscribe(new Throwing(when, thrown));
            node.close().subscribe(new Throwing(when, thrown));
        }

        StepVerifier.create(node.terminated()).verifyComplete();
        assertThat(bench.storage.isOpen()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void publisherOfCommandsCostsItsStream(Throwable thrown) {
        RaftNode<Long, Long, Long> node = lead();
        Consumer<Object> raise = ignored -> ThrowingCodeTest.<Long, RuntimeException>raise(thrown);
        List<Publisher<Long>> all = List.of(
                subscriber -> raise.accept(subscriber),
                subscriber -> subscriber.onSubscribe(new Subscription() {
                    @Override
                    public void request(long count) {
                        raise.accept(count);
                    }

                    @Override
                    public void cancel() {
                        raise.accept(0);
                    }
                }),
                Flux.just(1L).doOnNext(raise),
                Flux.<Long>generate(sink -> raise.accept(sink)));

        for (RaftClient<Long, Long, Long> each : List.of(node, client())) {
            for (Publisher<Long> commands : all) {
                each.submitAll(commands).subscribe(heard::add, heard::add);
            }
        }

        assertThat(heard).hasSize(8).allSatisfy(failure -> assertThat(failure).isSameAs(thrown));
        StepVerifier.create(node.submit(4L)).expectNext(4L).verifyComplete();
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void applyEndsTheNodeAndSaysSo(Throwable thrown) {
        machine = new Adder() {
            @Override
            public Long apply(Long command, ApplyContext<Long> context) {
                return raise(thrown);
            }
        };
        RaftNode<Long, Long, Long> node = lead();

        hear(node.submit(4L));

        StepVerifier.create(node.terminated())
                .expectErrorSatisfies(end -> assertThat(end)
                        .isInstanceOf(Fatal.class)
                        .hasMessageContaining("The state machine threw")
                        .hasMessageContaining(thrown.getMessage()))
                .verify();
    }

    /** What joins the chunks is at its end when the function behind it throws, and would tell nobody. */
    @ParameterizedTest
    @MethodSource("thrown")
    void restoreFailsWithWhateverItThrows(Throwable thrown) {
        machine = new Adder() {
            @Override
            public Mono<Void> restore(Flux<ByteBuffer> chunks) {
                return Chunks.join(chunks)
                        .doOnNext(whole -> ThrowingCodeTest.<Long, RuntimeException>raise(thrown))
                        .then();
            }
        };
        TestPublisher<ByteBuffer> chunks = TestPublisher.create();
        new Replica<>(machine).restore(chunks.flux()).subscribe(done -> {}, heard::add);

        chunks.emit(ByteBuffer.wrap(Codec.int64().encode(4L)));

        assertThat(heard).containsExactly(thrown);
    }

    @Test
    void stateMachineWithoutCodecsCannotBeStarted() {
        machine = new Adder() {
            @Override
            public Codec<Long> resultCodec() {
                throw new NoClassDefFoundError("a class of the application");
            }
        };

        StepVerifier.create(server().start()).verifyError(Fatal.class);
        assertThat(bench.storage.isOpen()).isFalse();
    }

    /** Breaks the rules of subscribers once. */
    private record Throwing(String when, Throwable thrown) implements Subscriber<Object> {

        private void now(String call) {
            if (when.equals(call)) {
                ThrowingCodeTest.<Object, RuntimeException>raise(thrown);
            }
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            now("onSubscribe");
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Object value) {
            now("onNext");
        }

        @Override
        public void onError(Throwable failure) {
            now("onError");
        }

        @Override
        public void onComplete() {
            now("onComplete");
        }
    }
}
