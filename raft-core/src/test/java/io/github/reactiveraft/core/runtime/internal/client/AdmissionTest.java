package io.github.reactiveraft.core.runtime.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.Forward.Kind;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded.Outcome;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** What waits on a node is limited, and counted once: where it enters. */
class AdmissionTest extends FrontendFixture {

    @Test
    void commandsBeyondTheCountAreOverloadAtOnceWhereverTheyComeFrom() {
        bench.limits = bench.limits.withPending(3, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = leading();

        hear(frontend.submit(1L));
        frontend.submit(null, bytes(2)).subscribe(heard::add);
        frontend.forwarded(new Forward(Kind.SUBMIT, bytes(3))).subscribe(heard::add);
        assertThat(heard).isEmpty();
        hear(frontend.submit(4L));
        hear(Mono.defer(() -> frontend.submit(null, bytes(5))));
        hear(Mono.defer(frontend::openSession));
        frontend.forwarded(new Forward(Kind.SUBMIT, bytes(6))).subscribe(heard::add);

        assertThat(heard).hasSize(4);
        assertThat(heard.subList(0, 3)).allMatch(Overloaded.class::isInstance);
        assertThat(((Forwarded) heard.get(3)).outcome()).isEqualTo(Outcome.OVERLOADED);
        lab.commitAll();
        assertThat(lab.logged()).containsExactly("noop", "1", "2", "3");
        hear(frontend.submit(7L));
        lab.commitAll();
        assertThat(heard).hasSize(8).endsWith(70L);
    }

    @Test
    void commandsBeyondTheBytesAreOverloadAtOnce() {
        bench.limits = bench.limits.withEntryBytes(8).withPending(1_000, 3 * Words.ENTRY);
        ClientFrontend<Long, Long, Long> frontend = leading();

        for (long value = 1; value <= 4; value++) {
            hear(frontend.submit(value));
        }
        assertThat(heard).singleElement().isInstanceOf(Overloaded.class);
        lab.commitAll();

        assertThat(heard).hasSize(4).endsWith(10L, 20L, 30L);
    }

    @Test
    void aClientWithNothingElseUnderWayIsNotShutOutByOthers() {
        bench.limits = bench.limits.withPending(4, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = leading();
        for (int lag = 0; lag < 4; lag++) {
            hear(frontend.submit(new Ticket(1, lag + 1, lag), bytes(1)));
        }

        hear(Mono.defer(() -> frontend.submit(new Ticket(1, 5, 4), bytes(1))));
        assertThat(heard).singleElement().isInstanceOf(Overloaded.class);
        hear(Mono.defer(() -> frontend.submit(new Ticket(2, 9, 0), bytes(2))));
        assertThat(heard).hasSize(1);
        hear(Mono.defer(() -> frontend.submit(new Ticket(3, 9, 0), bytes(3))));
        assertThat(heard).hasSize(2).allMatch(Overloaded.class::isInstance);
    }

    @Test
    void aClientWhoseOtherCommandsWereRefusedIsNotShutOutEither() {
        bench.limits = bench.limits.withPending(8, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = leading();
        hear(frontend.submitBatch(IntStream.range(0, 8)
                .mapToObj(lag -> new BatchItem(new Ticket(1, lag + 1, lag), bytes(1)))
                .toList()));

        hear(Mono.defer(() -> frontend.submit(new Ticket(1, 9, 8), bytes(1))));
        assertThat(heard).singleElement().isInstanceOf(Overloaded.class);
        hear(Mono.defer(() -> frontend.submit(new Ticket(2, 9, 3), bytes(2))));
        assertThat(heard).hasSize(1);
        hear(Mono.defer(() -> frontend.submit(new Ticket(2, 10, 4), bytes(3))));
        assertThat(heard).hasSize(2).allMatch(Overloaded.class::isInstance);
    }

    @Test
    void sessionMayUseTheReserveAgainHoweverItsEarlierCommandsHaveEnded() {
        bench.limits = bench.limits.withPending(4, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = leading();
        hear(frontend.submitBatch(List.of(new BatchItem(new Ticket(2, 2, 1), bytes(1)))));
        lab.commitAll();

        for (int round = 0; round < 3; round++) {
            heard.clear();
            for (int i = 0; i < 4; i++) {
                frontend.submit(null, bytes(1)).subscribe();
            }
            hear(frontend.submit(null, bytes(4)));
            hear(frontend.submit(new Ticket(2, 10 + 2 * round, 9), bytes(2)));
            hear(frontend.submit(new Ticket(2, 11 + 2 * round, 9), bytes(3)));
            lab.commitAll();

            assertThat(heard).hasSize(3).endsWith(bytes(20));
            assertThat(heard.subList(0, 2)).allMatch(Overloaded.class::isInstance);
        }
    }

    /** The session that a command needs is part of it. */
    @Test
    void whatIsCountedIsNotRefusedFurtherIn() {
        bench.limits = bench.limits.withPending(1, 16 * 1024 * 1024);
        sessions = SessionPolicy.defaults();
        ClientFrontend<Long, Long, Long> frontend = leading();

        hear(frontend.submit(4L));
        lab.commitAll();
        lab.commitAll();

        assertThat(heard).containsExactly(40L);
    }

    @Test
    void commandsThatTheLeaderHasAreCountedUntilItAnswers() {
        bench.limits = bench.limits.withPending(2, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = following();

        hear(frontend.submit(1L));
        frontend.submit(null, bytes(2)).subscribe(heard::add);
        hear(frontend.submit(3L));
        assertThat(heard).singleElement().isInstanceOf(Overloaded.class);
        bench.n2.calls().forEach(call -> call.answer(ForwardedAnswers.done(bytes(5))));
        hear(frontend.submit(4L));
        hear(frontend.submit(5L));

        assertThat(heard).hasSize(3).endsWith(5L, bytes(5));
        assertThat(bench.n2.calls()).hasSize(4);
    }

    @Test
    void answeredCommandIsNotCountedWhenTheNextOneComes() {
        bench.limits = bench.limits.withPending(1, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = following();

        hear(frontend.submit(null, bytes(1)).flatMap(answer -> frontend.submit(null, bytes(2))));
        bench.n2.calls().get(0).answer(ForwardedAnswers.done(bytes(5)));
        bench.n2.calls().get(1).answer(ForwardedAnswers.done(bytes(6)));

        assertThat(heard).containsExactly(bytes(6));
    }

    @Test
    void readsBeyondTheCountAreOverloadWhateverTheyWaitFor() {
        bench.limits = bench.limits.withPending(3, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = leading();

        read(frontend, 1);
        hear(frontend.reads().readOnce(2L, ReadMode.local(ReadToken.at(1))));
        frontend.forwarded(new Forward(Kind.READ_INDEX, Bytes.empty())).subscribe(heard::add);
        lab.scheduler.runAll();
        assertThat(heard).isEmpty();
        read(frontend, 4);
        hear(Mono.defer(() -> frontend.reads().readOnce(5L, ReadMode.local(ReadToken.start()))));
        frontend.forwarded(new Forward(Kind.READ, bytes(6))).subscribe(heard::add);

        assertThat(heard).hasSize(3);
        assertThat(heard.subList(0, 2)).allMatch(Overloaded.class::isInstance);
        assertThat(((Forwarded) heard.get(2)).outcome()).isEqualTo(Outcome.OVERLOADED);
        lab.hear(1);
        lab.commitAll();
        lab.hear(2);
        for (long query = 7; query <= 9; query++) {
            read(frontend, query);
        }
        lab.hear(3);
        lab.hear(4);

        assertThat(heard).hasSize(9).contains(1L, 2L, ForwardedAnswers.done(1)).endsWith(7L, 8L, 9L);
    }

    @Test
    void forwardedQueryOfAPlainStateMachineReachesItsCodecWhateverTheHeap() {
        assertLargeQueryReachesTheCodec();
    }

    @Test
    void forwardedQueryReachesTheCodecOfAUsersOwnLeaderExecutionToo() {
        LeaderExecution unused = (LeaderExecution) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LeaderExecution.class}, (proxy, method, arguments) -> {
                    throw new AssertionError("A query that cannot be decoded must not call " + method);
                });
        machine = new Adder() {
            @Override
            public Optional<LeaderExecution> leaderExecution() {
                return Optional.of(unused);
            }
        };

        assertLargeQueryReachesTheCodec();
    }

    private void assertLargeQueryReachesTheCodec() {
        ClientFrontend<Long, Long, Long> frontend = leading();
        heap.resize(ProcessHeap.simulated().budgetBytes());
        Bytes query = Bytes.of(new byte[5 << 20]);
        assertThat(heap.isTooLarge(query.length())).isTrue();

        assertThatThrownBy(() -> frontend.reads().answer(query)).matches(FailureReason.UNDECODABLE::isReasonOf);
    }

    private static Bytes bytes(long value) {
        return Bytes.of(Codec.int64().encode(value));
    }
}
