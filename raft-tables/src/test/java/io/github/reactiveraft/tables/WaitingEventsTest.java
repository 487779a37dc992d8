package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands and queries of workers, at their limits. */
class WaitingEventsTest extends MachineFixture {

    record Letter(String to) {}

    private void emit(int count, String to) {
        run(tx -> IntStream.range(0, count).forEach(n -> tx.emit(new Mail(to))));
    }

    private long claim() {
        return member.submit(new BuiltIn.Claim("mailer")).lease();
    }

    private void report(long lease, long number, String cause) {
        member.submit(new BuiltIn.Report("mailer", lease, number, cause));
    }

    @Test
    void consumerGetsOnlyItsOwnEventsAndNoneOnceItIsRetired() {
        deploy(base().consumer(DurableConsumer.of("postman", Letter.class)));
        emit(1, "ann");
        assertThat(member.status().consumers()).isEqualTo(Map.of("mailer", 1L, "postman", 0L));

        deploy(base().consumer(DurableConsumer.of("postman", Letter.class)).retire("consumer mailer"));
        emit(1, "bob");

        assertThat(member.status().consumers()).isEqualTo(Map.of("mailer", 0L, "postman", 0L));
    }

    @Test
    void unknownConsumerHasNothing() {
        assertThat(member.submit(new BuiltIn.Claim("nobody"))).isNull();
        assertThat(member.read(new BuiltIn.GetWaiting("nobody", 1, 0, 1, List.of())))
                .isNull();
        assertThatThrownBy(() -> member.read(new BuiltIn.GetBacklog("nobody")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("only [mailer]");
    }

    @Test
    void onlyTheHolderOfTheLeaseReadsEventsAndAPageEndsAtAMebibyte() {
        emit(3, "x".repeat(600_000));
        long lease = claim();

        assertThat(member.read(new BuiltIn.GetWaiting("mailer", lease + 1, 0, 9, List.of())))
                .isNull();
        BuiltIn.WaitingPage page = member.read(new BuiltIn.GetWaiting("mailer", lease, 0, 9, List.of()));
        assertThat(page.events()).extracting(BuiltIn.Waiting::number).containsExactly(1L, 2L);
        assertThat(page.hasMore()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"2, false, false", "3, true, false", "4, true, true"})
    void workerIsToldWhatTheClusterTakes(int version, boolean canSettle, boolean canPassWindow) {
        switchOn(version);

        BuiltIn.Backlog backlog = member.read(new BuiltIn.GetBacklog("mailer"));
        ServiceMessage page =
                member.machine.query(Signature.message(new BuiltIn.GetWaiting("mailer", 1, 0, 1, List.of())));

        assertThat(List.of(backlog.canSettle(), backlog.canPassWindow())).containsExactly(canSettle, canPassWindow);
        assertThat(page.json()).contains(canPassWindow ? "result" : "not at feature level 4");
    }

    @Test
    void moreThanAWindowCannotBeSettledAtOnce() {
        emit(1, "ann");
        long lease = claim();
        List<Long> tooMany = Collections.nCopies(BuiltIn.DELIVERY_WINDOW + 1, 1L);

        assertThatThrownBy(() -> member.submit(new BuiltIn.Settle("mailer", lease, tooMany, 0, 0, false)))
                .isInstanceOf(Refusal.class);
        assertThat(member.status().consumers()).containsEntry("mailer", 1L);

        member.submit(new BuiltIn.Settle("mailer", lease, tooMany.subList(1, tooMany.size()), 0, 0, false));
        assertThat(member.status().consumers()).containsEntry("mailer", 0L);
    }

    @Test
    void atMostAHundredWaitingEventsAreListedButTheirCausesStayCurrent() {
        emit(101, "ann");
        long lease = claim();

        report(lease, 102, "It does not wait");
        LongStream.rangeClosed(1, 101).forEach(number -> report(lease, number, "first"));
        report(lease, 1, "second");

        assertThat(failedIds()).hasSize(100).doesNotContain("event/mailer@101", "event/mailer@102");
        assertThat(member.failed().get(0).cause()).isEqualTo("second");
    }

    @Test
    void retryOfAnEventKeepsItAndStopsItsWorker() {
        emit(1, "ann");
        long lease = claim();
        report(lease, 1, "No address");

        assertThat(retry("event/mailer@1")).isTrue();

        assertThat(failedIds()).isEmpty();
        assertThat(member.submit(new BuiltIn.Acknowledge("mailer", lease, 1, true)))
                .isFalse();
        member.advance(BuiltIn.LEASE);
        assertThat(member.submit(new BuiltIn.Claim("mailer")).events()).hasSize(1);
    }

    @Test
    void failedEventOfADeletedConsumerCanBeDiscarded() {
        emit(1, "ann");
        report(claim(), 1, "No address");
        deploy(base().retire("consumer mailer"));
        deploy(Service.named("shop").table(ROWS, OTHERS).event(Mail.class).command(Run.class, (run, tx) -> 0L));

        assertThat(member.submit(new BuiltIn.DiscardFailed("event/mailer@1"))).isTrue();
        assertThat(failedIds()).isEmpty();
    }

    @Test
    void clusterWithoutAnIdTakesEveryDeliveryForThatOfAnotherGroup() {
        long first = run(foreignId(1), tx -> {});
        member.advance(Duration.ofDays(3));

        assertThat(run(foreignId(1), tx -> {})).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eventWithAKeyOvertakesTheWindowOnlyIfItsIdNamesTheCluster(boolean hasId) {
        member = Member.of(Service.named("shop")
                .consumer(MAILER.orderedBy("to"))
                .command(Run.class, (run, tx) -> {
                    IntStream.rangeClosed(0, BuiltIn.DELIVERY_WINDOW).forEach(n -> tx.emit(new Mail("ann")));
                    return 0L;
                })
                .build());
        if (hasId) {
            nameCluster();
        }
        member.submit(RUN);

        BuiltIn.WaitingPage beyond =
                member.read(new BuiltIn.GetWaiting("mailer", claim(), BuiltIn.DELIVERY_WINDOW, 9, List.of()));

        assertThat(beyond.events()).hasSize(hasId ? 1 : 0);
    }
}
