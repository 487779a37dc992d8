package io.github.reactiveraft.core.runtime.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.internal.proposal.CommandAdmission;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** A small command that the state machine calls urgent does not wait behind the others of its own client. */
class UrgentCommandTest extends FrontendFixture {
    private static final long URGENT = 7;

    UrgentCommandTest() {
        machine = new Adder() {
            @Override
            public boolean bypassesCommandQueues(Long command) {
                return command == URGENT;
            }
        };
    }

    private static Bytes encoded(long value) {
        return Bytes.of(Codec.int64().encode(value));
    }

    private void hearKind(Mono<?> answer) {
        answer.subscribe(result -> heard.add("done"), failure -> heard.add(failure.getClass()));
        lab.scheduler.runAll();
    }

    @Test
    void passesTheCommandsThatWaitForTheLink() {
        ClientFrontend<Long, Long, Long> frontend = following();
        LongStream.range(0, 1_000).forEach(each -> hearKind(frontend.submit(1L)));
        int sentCount = bench.n2.calls().size();

        hearKind(frontend.submit(2L));
        hearKind(frontend.submit(null, Bytes.of(new byte[1_000])));
        hearKind(frontend.submit(URGENT));
        hearKind(frontend.submit(null, encoded(URGENT)));

        assertThat(bench.n2.calls().stream()
                        .skip(sentCount)
                        .map(call -> ((RaftRequest.Forward) call.request()).payload()))
                .containsExactly(encoded(URGENT), encoded(URGENT));
    }

    @Test
    void usesTheReserveOfAFullQueueUntilThatIsFullToo() {
        bench.limits = RaftLimits.defaults().withPending(4, 32 << 20);
        ClientFrontend<Long, Long, Long> frontend = leading();
        LongStream.range(0, 4).forEach(each -> frontend.submit(1L).subscribe());

        hearKind(frontend.submit(2L));
        hearKind(frontend.submit(URGENT));
        hearKind(frontend.submit(URGENT));
        lab.commitAll();

        assertThat(heard).containsExactly(RaftException.Overloaded.class, RaftException.Overloaded.class, "done");
    }

    @Test
    void usesItAlsoIfItComesFromARemoteClientThatHasFilledTheQueue() {
        bench.limits = RaftLimits.defaults().withPending(4, 32 << 20);
        ClientFrontend<Long, Long, Long> frontend = leading();
        IntStream.range(0, 4)
                .forEach(lag ->
                        frontend.submit(new Ticket(7, lag + 1, lag), encoded(1)).subscribe());

        hearKind(frontend.submit(new Ticket(7, 5, 4), encoded(2)));
        hearKind(frontend.submit(new Ticket(7, 6, 5), encoded(URGENT)));
        lab.commitAll();

        assertThat(heard).containsExactly(RaftException.Overloaded.class, "done");
    }

    @Test
    void largeCommandDoesNotGoFirstWhateverTheStateMachineSays() {
        CommandAdmission admission = new CommandAdmission(bench.group(), refusal -> refusal, payload -> true, 100);

        assertThat(admission.mayGoFirst(Bytes.of(new byte[100]))).isTrue();
        assertThat(admission.mayGoFirst(Bytes.of(new byte[101]))).isFalse();
    }
}
