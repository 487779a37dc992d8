package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.internal.CatalogClient;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.GroupConnector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A client's refusal is definite only if no request of the call may have had its effect before. */
class InterruptedChangeTest implements QuietGateway, GroupConnector {

    private static final Members WANTED = Members.of("n1", "n2");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Sinks.Many<ClusterId> ids = Sinks.many().replay().latest();
    private final Queue<Flux<MemberStep>> answers = new ArrayDeque<>();
    private final List<Throwable> failures = new ArrayList<>();

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void firstRequestThatIsDeniedHasChangedNothing() {
        answers.add(Flux.error(denied()));

        run(changeMembers());

        assertThat(failure(Denied.class).isDefinitelyNotDone()).isTrue();
    }

    @Test
    void tokenThatExpiresDuringAChangeDoesNotUndoIt() {
        answers.add(Flux.error(new RaftException.Unavailable("The connection was closed")));
        answers.add(Flux.error(denied()));

        run(changeMembers());

        assertThat(failure(Denied.class))
                .returns(Denied.Reason.INVALID_TOKEN, Denied::reason)
                .returns(false, Denied::isDefinitelyNotDone);
    }

    @Test
    void switchToAnotherClusterDoesNotUndoTheChangeInTheFormerOne() {
        ids.tryEmitNext(ClusterId.of(1, 1)).orThrow();
        answers.add(Flux.never());
        run(changeMembers());

        ids.tryEmitNext(ClusterId.of(2, 2)).orThrow();

        assertThat(failure(RaftException.Rejected.class).isDefinitelyNotDone()).isFalse();
    }

    @Test
    void tokenThatExpiresAfterTheCatalogHasTakenACommandDoesNotUndoIt() {
        run(hostAdmin().moveGroup(GroupSpec.of("a", "sum")));

        assertThat(failure(Denied.class).isDefinitelyNotDone()).isFalse();
    }

    @Test
    void refusalOfASecondAttemptToAddAHostDoesNotUndoTheFirst() {
        answers.add(Flux.error(new RaftException.Unavailable("The connection was closed")));
        answers.add(Flux.error(changedMeanwhile()));
        answers.add(Flux.error(new RaftException.Rejected("n2 does not answer", null)));

        run(hostAdmin().addHost(NodeId.of("n2"), "n2:7000"));

        assertThat(failure(RaftException.Rejected.class))
                .hasMessageStartingWith("n2 does not answer")
                .returns(false, RaftException::isDefinitelyNotDone);
    }

    @Test
    void hostThatIsRefusedAtEachAttemptIsNotAdded() {
        answers.add(Flux.error(changedMeanwhile()));
        answers.add(Flux.error(new RaftException.Rejected("n2 does not answer", null)));

        run(hostAdmin().addHost(NodeId.of("n2"), "n2:7000"));

        assertThat(failure(RaftException.Rejected.class).isDefinitelyNotDone()).isTrue();
    }

    @Test
    void stepsThatWereTakenWhileNoMemberWasConnectedAreToldAtTheEnd() {
        answers.add(Flux.error(new RaftException.Unavailable("The connection was closed")));
        answers.add(Flux.empty());
        List<MemberStep> steps = new ArrayList<>();

        run(connect("main", new CatalogCodecs())
                .admin()
                .changeMembers(Members.of("n2"))
                .doOnNext(steps::add));

        assertThat(steps)
                .extracting(step -> step.member().value() + " " + step.kind().name())
                .containsExactly("n2 ADDED", "n2 PROMOTED", "n1 DEMOTED", "n1 REMOVED");
    }

    private Flux<MemberStep> changeMembers() {
        return connect("main", new CatalogCodecs()).admin().changeMembers(WANTED);
    }

    private HostAdmin hostAdmin() {
        return new CatalogClient(this);
    }

    private void run(Flux<?> call) {
        call.subscribe(step -> {}, failures::add);
        clock.advanceTimeBy(Duration.ofSeconds(5));
    }

    private <T extends RaftException> T failure(Class<T> type) {
        assertThat(failures).singleElement().isExactlyInstanceOf(type);
        return type.cast(failures.get(0));
    }

    private static Denied denied() {
        return new Denied(Denied.Reason.INVALID_TOKEN, "The token is not valid");
    }

    private static RaftException changedMeanwhile() {
        return FailureReason.CONCURRENT_CHANGE.attachTo(new RaftException.Rejected("Read them again", null));
    }

    @Override
    public <C, Q, R> RaftClient<C, Q, R> connect(String group, Codecs<C, Q, R> codecs) {
        return new GatewayClient<>(codecs, this, ClientBounds.defaults(), clock, Mono.empty());
    }

    @Override
    public Scheduler timers() {
        return clock;
    }

    @Override
    public Mono<Void> close() {
        return Mono.empty();
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return ids.asFlux();
    }

    @Override
    public Mono<Members> members() {
        return Mono.just(Members.of("n1"));
    }

    @Override
    public Flux<MemberStep> members(Members wanted) {
        return answers.remove();
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        return Mono.just(Bytes.of(CatalogCodecs.DONE.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        return Mono.error(denied());
    }
}
