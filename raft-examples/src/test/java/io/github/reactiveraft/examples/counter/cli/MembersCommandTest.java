package io.github.reactiveraft.examples.counter.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.examples.counter.FakeNode;
import io.github.reactiveraft.examples.counter.http.CounterDoor;
import io.github.reactiveraft.examples.http.admin.MembersCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** What the command prints, and how it exits. */
class MembersCommandTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Flux<MemberStep> PROMOTED = Flux.just(new MemberStep(NodeId.of("n3"), Kind.PROMOTED, 100));

    private final FakeNode node = new FakeNode();
    private final CounterDoor.Open server = Objects.requireNonNull(
            CounterDoor.listening("127.0.0.1", 0).open(node).block(TIMEOUT));

    @AfterEach
    void close() {
        server.close().block(TIMEOUT);
        node.close().block(TIMEOUT);
    }

    private CommandRun members(String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("members", "--http", "127.0.0.1:" + server.address().getPort()));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    private static CommandRun done(String... lines) {
        return new CommandRun(0, List.of(lines), List.of());
    }

    @Test
    void membersAreShownWithWhatIsWrong() {
        node.members(
                new MemberStatus(node.id(), "h1:7001", Optional.of(node.status())),
                new MemberStatus(NodeId.of("n3"), "h3:7003", Optional.empty()));

        assertThat(members())
                .isEqualTo(done(
                        "n1  voter    leader     h1:7001",
                        "n3  learner  no answer  h3:7003",
                        "n1 leads, and nothing is wrong"));
    }

    @Test
    void changeUnderWayIsShown() {
        node.members(new MemberStatus(node.id(), "h1:7001", Optional.of(node.status())));
        node.stepWith(Flux.never());
        node.members(Members.of("n1", "n3").withLearner("n2")).subscribe();

        assertThat(members().out()).contains("changing to n1, n3, learners n2: 0 % copied");
    }

    @Test
    void changeIsToldAndPlanned() {
        node.stepWith(PROMOTED);

        assertThat(members("--set", "n1,n2,n3")).isEqualTo(done("n3 votes now"));
        assertThat(members("--set", "n1,n2", "--learners", "n3", "--plan"))
                .isEqualTo(done("[n1, n2], learners [n3]: survives 1 failure"));
    }

    @Test
    void refusalIsOneLineAndAnExitCode() {
        node.stepWith(Flux.error(new RaftException.Rejected("n3 does not answer", null)));

        assertThat(members("--set", "n1,n2,n3"))
                .isEqualTo(new CommandRun(MembersCommand.REFUSED, List.of(), List.of("n3 does not answer")));
    }

    @Test
    void endThatIsNotSeenIsNoRefusal() {
        node.stepWith(PROMOTED.concatWith(Flux.error(new RaftException.Unavailable("no leader"))));
        CommandRun failed = members("--set", "n1,n2,n3");
        node.stepWith(PROMOTED.concatWith(server.stopAccepting().thenMany(Flux.never())));
        CommandRun lost = members("--set", "n1,n2,n3");
        CommandRun silent = members();

        assertThat(List.of(failed, lost, silent))
                .extracting(CommandRun::exitCode)
                .containsOnly(MembersCommand.NO_ANSWER);
        assertThat(failed.err()).containsExactly("no leader");
        assertThat(lost.err()).singleElement().asString().contains("went away before the change was done");
        assertThat(silent.err()).singleElement().asString().startsWith("No node answers at 127.0.0.1:");
    }
}
