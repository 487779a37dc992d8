package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class CallsTest {

    record Touch() implements Command<Integer> {}

    record Sold(int seat) {}

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup group = new ScriptedGroup();
    private final ServiceClient client = ServiceClient.of(group, time);

    static Stream<Arguments> failuresAfterABusyAnswer() {
        return Stream.of(
                arguments(new RaftException.Overloaded("is full"), "7", 3),
                arguments(new RaftException.OutcomeUnknown("no answer", null), "OutcomeUnknown", 2));
    }

    @ParameterizedTest
    @MethodSource("failuresAfterABusyAnswer")
    void commandThatMetAMigrationIsRepeatedOnlyAfterAnOverload(RaftException failure, String outcome, int sentCount) {
        group.inTurn(Touch.class, Mono.just(Outcomes.BUSY), Mono.error(failure), Mono.just(7));

        assertThat(outcomeOf(client.submit(new Touch()))).isEqualTo(outcome);
        assertThat(group.received(Touch.class)).hasSize(sentCount);
    }

    static Stream<Arguments> failuresOfARead() {
        return Stream.of(
                arguments(new RaftException.Unavailable("no leader"), ".10.3"),
                arguments(new RaftException.NotLeader(NodeId.of("n1"), null), ".10.3"),
                arguments(new RaftException.Overloaded("is full"), ".10.3"),
                arguments(new RaftException.Closed("is closed"), "Closed"));
    }

    @ParameterizedTest
    @MethodSource("failuresOfARead")
    void positionOfEventsIsAskedForAgainWhileTheClusterMayComeBack(RaftException failure, String outcome) {
        group.inTurn(BuiltIn.GetHead.class, Mono.error(failure), Mono.just(new BuiltIn.Head("h", 9, 3, 8, true)));

        assertThat(outcomeOf(client.eventPosition(Sold.class))).endsWith(outcome);
    }

    @Test
    void eventsOfARecordMachineLeaveOutThoseOfOtherTypes() {
        Flux<Change<ServiceMessage>> changes = Flux.just(
                new Change<>(1, ServiceMessage.of("{\"Returned\":{\"seat\":4}}")),
                new Change<>(2, ServiceMessage.of("{\"Sold\":{\"seat\":5}}")));

        assertThat(RecordCalls.events(Sold.class, changes).collectList().toFuture())
                .isCompletedWithValue(List.of(new Change<>(2, new Sold(5))));
    }

    private String outcomeOf(Mono<?> call) {
        CompletableFuture<String> outcome = call.map(String::valueOf)
                .onErrorResume(failure -> Mono.just(failure.getClass().getSimpleName()))
                .toFuture();
        time.advanceTimeBy(Duration.ofSeconds(2));
        return outcome.getNow("no outcome");
    }
}
