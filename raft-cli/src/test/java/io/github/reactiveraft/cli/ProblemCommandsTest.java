package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Flux;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands list causes, with their codes and consequences. */
@Tag("slow")
@Timeout(180)
class ProblemCommandsTest extends HostFixture {

    private static final class Fragile extends ForwardingStateMachine<String, String, String> {
        Fragile() {
            super(new Echo());
        }

        @Override
        public String apply(String command, ApplyContext<String> context) {
            throw new IllegalStateException("poisoned by " + command);
        }
    }

    private static JsonNode json(Run run) {
        return JsonMapper.shared().readTree(run.out());
    }

    /** Without the warnings, because a pause of this JVM is one. */
    private static List<String> causes(JsonNode problems) {
        return problems.valueStream()
                .filter(problem -> !problem.get("warning").asBoolean())
                .map(problem -> problem.get("severity").asString() + " "
                        + problem.get("code").asString())
                .toList();
    }

    private void untilUp(int count) {
        running.values()
                .forEach(host -> Flux.interval(Duration.ofMillis(20))
                        .takeUntil(tick -> host.placement().hosts().values().stream()
                                        .filter(HostStatus::isUp)
                                        .count()
                                == count)
                        .blockLast(LIMIT));
    }

    private JsonNode diagnoseUntil(Predicate<List<String>> isSettled) {
        return Stream.generate(() -> json(raft("diagnose --json")))
                .filter(found -> isSettled.test(causes(found.get("problems"))))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void crashedStateMachineIsOneProblemAndComesBeforeADeadHost() {
        moreKinds = server -> server.kind("fragile", group -> new Fragile());
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(3);
        raft("groups create bank --kind echo --shards 6").done();
        raft("groups create zebra --kind fragile --hosts h1").done();
        first().group("zebra", new Echo())
                .submit("this")
                .onErrorComplete(RaftException.class)
                .subscribe();
        stop(3);
        untilUp(2);

        JsonNode found = diagnoseUntil(List.of("OUTAGE STOPPED", "ERROR UNREACHABLE")::equals);

        assertThat(found.get("code").asString()).isEqualTo("STOPPED");
        assertThat(found.get("sentence").asString()).contains("Group zebra on h1", "poisoned by this");
        assertThat(raft("groups --problems").out())
                .contains("poisoned by this", "zebra has no leader")
                .doesNotContain("bank");
        assertThat(json(raft("versions --json")).get("canRollBackApplication").isNull())
                .as("the stopped group cannot tell whether it has switched")
                .isTrue();
    }

    @Test
    void twoDeadHostsAreTwoProblems() {
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(3);
        raft("groups create bank --kind echo --shards 6").done();
        stop(2);
        stop(3);
        untilUp(1);
        until(now -> now.groups().values().stream()
                .allMatch(group -> group.leader().leader().isEmpty()));

        JsonNode found = diagnoseUntil(List.of("OUTAGE UNREACHABLE", "OUTAGE UNREACHABLE")::equals);

        assertThat(found.get("members").valueStream().map(JsonNode::asString)).containsExactly("h2", "h3");
        assertThat(found.get("sentence").asString()).endsWith("because of it: 6. And 1 more");
        assertThat(found.at("/problems/0/consequences").findValuesAsString("text"))
                .anyMatch(text -> text.contains("has no leader: start [h2, h3]"));
        assertThat(raft("hosts").out()).contains("Host h2 does not answer", "[UNREACHABLE]", "more of this cause");
    }

    /** The system of a paused process accepts connections too. */
    @Test
    @Timeout(25)
    void seedThatAcceptsButNeverAnswersIsListedSoon() throws IOException {
        initialCount = 1;

        try (ServerSocket silent =
                new ServerSocket(ports.get(0), 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            assertThat(raft("status --timeout 1s").failed(3))
                    .contains("[NO_ANSWER]", silent.getLocalPort() + ": no answer in time");
        }
    }

    @Test
    void eachSeedIsListedIfNoneAnswers() {
        initialCount = 3;

        assertThat(List.of("diagnose", "status", "hosts", "groups", "versions")).allSatisfy(command -> {
            Run run = raft(command + " --json --timeout 300ms");
            assertThat(run.failed(3)).contains("No seed answers", "[NO_ANSWER]", address(1), address(2), address(3));
            assertThat(json(run).get("error").asString()).isEqualTo("Unavailable");
            assertThat(json(run).at("/problems/0/consequences").size()).isEqualTo(3);
        });
    }
}
