package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the callers of a batch of two items get. */
class BatchSenderTest {

    private static final String FIRST_DONE_SECOND_TOO_LARGE = "\0\0\0\0\1a" + "\2\0\0\0\0";

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ScriptedMember member = cluster.first;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "SUBMIT, REJECTED, OutcomeUnknown",
        "SUBMIT, OVERLOADED, OutcomeUnknown",
        "SUBMIT, RESULT_LOST, ResultLost",
        "READ, REJECTED, Rejected",
        "READ, OVERLOADED, Overloaded",
        "READ, UNKNOWN, Unavailable"
    })
    void refusalToSendALargeResultAgainLeavesOnlyACommandUnknown(Operation kind, String code, String expected) {
        member.answers(Operation.BATCH, FIRST_DONE_SECOND_TOO_LARGE);
        member.refuses(kind, code + " not now");

        assertThat(outcomesOfTwo(kind)).containsExactly("a", expected);
    }

    @ParameterizedTest
    @CsvSource({"SUBMIT, OutcomeUnknown", "READ, Unavailable"})
    void unreadableAnswerLeavesCommandsUnknownAndReadsRepeatable(Operation kind, String expected) {
        member.answers(Operation.BATCH, "no answers");

        assertThat(outcomesOfTwo(kind)).containsExactly(expected, expected);
    }

    /** The results as text, and the kinds of the failures. */
    private List<String> outcomesOfTwo(Operation kind) {
        ClusterLinks links = cluster.connect(member);
        PinnedRequests requests = links.requests(links.binding().pin());
        BatchSender sender = new BatchSender(new RoutedCalls(links, requests), requests, links.tracker());
        RequestBatcher batcher = new RequestBatcher(sender::send, links.timers());
        Mono<List<String>> outcomes = Flux.range(1, 2)
                .map(number -> new BatchItem(kind == Operation.SUBMIT ? new Ticket(1, number, 0) : null, Bytes.empty()))
                .flatMapSequential(item -> batcher.send(item)
                        .map(MembersTextCodec::text)
                        .onErrorResume(failure -> Mono.just(failure.getClass().getSimpleName())))
                .collectList()
                .cache();
        batcher.deferSends(outcomes::subscribe);
        return outcomes.blockOptional(Peers.SOON).orElseThrow();
    }
}
