package io.github.reactiveraft.api.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.publisher.PublisherProbe;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Which cluster a client chooses among four addresses, in virtual time. */
class ClusterBindingTest implements ClusterBinding.Nodes {

    private static final ClusterId OWN = ClusterId.of(1, 1);
    private static final ClusterId OTHER = ClusterId.of(2, 2);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Map<String, Mono<NodeReport>> nodes = new HashMap<>();
    private final List<ClusterId> ids = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private ClusterBinding binding = new ClusterBinding(this, null, clock);

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void freshClientPrefersTheClusterOfMostSeeds() {
        run(OTHER, "1 member led", "a");
        run(OWN, "3 member", "b", "c");

        connect();

        assertThat(ids).containsExactly(OWN);
    }

    @Test
    void largerClusterWinsATie() {
        run(OTHER, "1 member led", "a");
        run(OWN, "3 member led", "b");

        connect();

        assertThat(ids).containsExactly(OWN);
    }

    @Test
    void silentSeedDoesNotDelayAMajority() {
        nodes.put("a", Mono.never());
        run(OWN, "3 member led", "b", "c", "d");

        connect();

        assertThat(ids).containsExactly(OWN);
    }

    @Test
    void strayIsNeverFollowed() {
        run(OTHER, "1 member led", "d");
        connectToOwn();

        stop("a", "b", "c");
        surveyFor(Duration.ofMinutes(2));

        assertThat(ids).containsExactly(OWN);
    }

    @Test
    void wipedMemberThatLeadsAloneIsNotFollowedWhileAMemberAnswers() {
        connectToOwn();

        stop("a");
        run(OWN, "3 member", "b");
        run(OTHER, "1 member led", "c");
        surveyFor(Duration.ofMinutes(2));

        assertThat(ids).containsExactly(OWN);
    }

    @Test
    void testRestoreIsFollowedOnlyAfterALongOutage() {
        run(OTHER, "1 member led restored", "d");
        connectToOwn();

        stop("a", "b", "c");
        surveyFor(Duration.ofSeconds(25));
        run(OWN, "3 member led", "a", "b");
        surveyFor(Duration.ofSeconds(1));
        stop("a", "b");
        surveyFor(Duration.ofSeconds(25));
        assertThat(ids).containsExactly(OWN);

        surveyFor(Duration.ofSeconds(10));
        assertThat(ids).containsExactly(OWN, OTHER);
    }

    @Test
    void recoveredMemberIsFollowedAfterAShortWait() {
        connectToOwn();

        stop("a", "b");
        run(OTHER, "1 member led restored", "c");
        surveyFor(Duration.ofSeconds(4));
        assertThat(ids).containsExactly(OWN);

        surveyFor(Duration.ofSeconds(2));
        assertThat(ids).containsExactly(OWN, OTHER);
    }

    @Test
    void clusterAtTheSameAddressesIsFollowedAtOnce() {
        connectToOwn();
        ClusterPin first = binding.pin();

        run(OTHER, "3 member led", "a", "b", "c");
        surveyFor(Duration.ofSeconds(1));

        assertThat(ids).containsExactly(OWN, OTHER);
        assertThat(first.id()).isEqualTo(OWN);
        assertThat(requireNonNull(first.end()).message()).contains(OWN.toString(), OTHER.toString());
    }

    @Test
    void firstIdIsNoChangeAndIsNotTakenFromAStray() {
        run(null, "3 member led", "a", "b", "c");
        run(OTHER, "1 member led", "d");
        connect();
        ClusterPin first = binding.pin();

        stop("a", "b", "c");
        surveyFor(Duration.ofMinutes(1));
        run(OWN, "3 member led", "a");
        surveyFor(Duration.ofSeconds(1));

        assertThat(ids).containsExactly(OWN);
        assertThat(binding.pin()).isSameAs(first);
    }

    @Test
    void removedNodeThatStillNamesALeaderDoesNotHideTheFirstId() {
        run(null, "3 member led", "a", "b");
        connect();
        ClusterPin first = binding.pin();

        stop("b");
        run(OWN, "3 member led", "a", "c");
        run(null, "1 member led", "d");
        surveyFor(Duration.ofSeconds(1));
        assertThat(ids).isEmpty();
        run(null, "1 member", "d");
        surveyFor(Duration.ofSeconds(1));

        assertThat(ids).containsExactly(OWN);
        assertThat(binding.pin()).isSameAs(first);
    }

    @Test
    void firstIdIsNotTakenFromAClusterThatWasSeenAtTheAddressOfAFormerMember() {
        run(null, "3 member led", "a", "b", "c");
        connect();

        run(OTHER, "3 member led", "c", "d");
        surveyFor(Duration.ofSeconds(1));
        run(null, "3 member", "a", "b");
        surveyFor(Duration.ofMinutes(1));

        assertThat(ids).isEmpty();
    }

    @Test
    void pinnedClientFailsWithBothIdsUntilItsClusterIsBack() {
        binding = new ClusterBinding(this, OWN, clock);
        connectToOwn();

        run(OTHER, "3 member led", "a", "b", "c");
        surveyFor(Duration.ofSeconds(1));
        binding.settled().subscribe(null, failures::add);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        run(OWN, "3 member led", "a", "b", "c");
        surveyFor(Duration.ofSeconds(1));

        assertThat(failures)
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContainingAll(OWN.toString(), OTHER.toString()));
        assertThat(binding.isBoundTo(OWN)).isTrue();
    }

    @Test
    void memberIsBetterInformedThanANodeThatIsNone() {
        run(null, "0", "a");
        run(OWN, "3", "b");
        run(OWN, "3 member", "c");
        List<String> asked = new ArrayList<>();

        binding.bestInformed().map(NodeReport::address).subscribe(asked::add);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        stop("b", "c");
        binding.bestInformed().map(NodeReport::address).subscribe(asked::add);
        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(asked).containsExactly("c", "a");
    }

    @Test
    void nodeThatKnowsTheIdOfAnotherClusterIsNeverTheBestInformed() {
        connectToOwn();
        stop("a", "b", "c");
        run(OTHER, "5 led", "a");
        run(OTHER, "5 member", "b");
        assertThat(bestInformed()).isEmpty();

        run(null, "0", "c");
        assertThat(bestInformed()).containsExactly("c");

        run(OWN, "3", "d");
        assertThat(bestInformed()).containsExactly("d");
    }

    @Test
    void hostWithAReplicaIsBetterInformedThanOneWithout() {
        run(OWN, "0 member group=4", "a", "c");
        run(OWN, "3 member group=4", "b");

        assertThat(bestInformed()).containsExactly("b");
    }

    @Test
    void pinnedClientIsBoundByANodeThatKnowsItsLeaderThoughItIsNoMember() {
        binding = new ClusterBinding(this, OWN, clock);
        run(OWN, "3 led", "a");

        connect();

        assertThat(ids).containsExactly(OWN);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 3 member, a b c, true",
        "true, 3 member led, a b, false",
        "false, 3 member led, a b c, true",
        "false, 3 member, a b c, false"
    })
    void pinnedClientIsRefusedAtOnceOnlyByMostSeedsWithAnIdOrALeader(
            boolean hasId, String report, String addresses, boolean isRefused) {
        binding = new ClusterBinding(this, OWN, clock);
        run(hasId ? OTHER : null, report, addresses.split(" ", -1));

        connect();

        assertThat(ids).isEmpty();
        assertThat(failures).hasSize(isRefused ? 1 : 0).allMatch(RaftException.Rejected.class::isInstance);
    }

    @Test
    void callThatWasPreparedDuringARefusalIsSentWhenTheClusterIsBack() {
        binding = new ClusterBinding(this, OWN, clock);
        run(OTHER, "3 member led", "a", "b", "c");
        connect();
        Mono<String> call = binding.pin().call(Mono.just("answer"));

        surveyFor(Duration.ofSeconds(2));
        run(OWN, "3 member led", "a", "b", "c");
        surveyFor(Duration.ofSeconds(1));

        assertThat(call.toFuture()).isCompletedWithValue("answer");
    }

    @Test
    void requestIsNotSentWithAPinThatHasEnded() {
        connectToOwn();
        ClusterPin first = binding.pin();
        run(OTHER, "3 member led", "a", "b", "c");
        surveyFor(Duration.ofSeconds(1));
        PublisherProbe<String> request = PublisherProbe.empty();

        first.call(request.mono()).subscribe(null, failures::add);
        first.stream(request.flux()).subscribe(null, failures::add);

        request.assertWasNotSubscribed();
        assertThat(failures).hasSize(2).hasOnlyElementsOfType(RaftException.Unavailable.class);
    }

    @Test
    void streamThatFailsBecauseItsPinEndsGetsTheFailureOfThatEnd() {
        connectToOwn();
        ClusterPin pin = binding.pin();
        RaftException ofSource = new RaftException.Unavailable("of the source");
        RaftException ofEnd = new RaftException.ForeignPosition("of the end");
        Sinks.Empty<String> source = Sinks.empty();
        pin.ended().subscribe(end -> source.tryEmitError(ofSource).orThrow());
        pin.within(Flux.error(ofSource), end -> Mono.just(ofEnd)).subscribe(null, failures::add);
        pin.within(source.asMono().flux(), end -> Mono.just(ofEnd)).subscribe(null, failures::add);

        run(OTHER, "3 member led", "a", "b", "c");
        surveyFor(Duration.ofSeconds(1));

        assertThat(failures).containsExactly(ofSource, ofEnd);
    }

    @Test
    void answerThatWasOvertakenDoesNotLowerTheAcknowledgedIndex() {
        connectToOwn();
        ClusterPin pin = binding.pin();
        pin.acknowledged(0, 5);

        pin.acknowledged(5, 9);
        pin.acknowledged(5, 7);
        pin.acknowledged(5, 5);

        assertThat(pin.acknowledgedIndex()).isEqualTo(9);
    }

    private List<String> bestInformed() {
        List<String> found = new ArrayList<>();
        clock.advanceTimeBy(Duration.ofSeconds(1));
        binding.bestInformed().map(NodeReport::address).subscribe(found::add);
        clock.advanceTime();
        return found;
    }

    @Override
    public Mono<List<String>> addresses() {
        return Mono.just(List.of("a", "b", "c", "d"));
    }

    @Override
    public Mono<NodeReport> report(String address) {
        return nodes.getOrDefault(address, Mono.empty()).timeout(ANSWER_TIMEOUT, Mono.empty(), clock);
    }

    private void run(@Nullable ClusterId id, String rest, String... addresses) {
        for (String address : addresses) {
            nodes.put(
                    address,
                    Mono.just(NodeReport.parse(address, address + " " + (id == null ? "-" : id) + " " + rest)));
        }
    }

    private void stop(String... addresses) {
        List.of(addresses).forEach(nodes::remove);
    }

    private void connectToOwn() {
        run(OWN, "3 member led", "a", "b", "c");
        connect();
    }

    private void connect() {
        binding.ids().subscribe(ids::add, failures::add);
        binding.check();
        clock.advanceTime();
    }

    private void surveyFor(Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            clock.advanceTimeBy(Duration.ofSeconds(1));
            binding.check();
            clock.advanceTime();
        }
    }
}
