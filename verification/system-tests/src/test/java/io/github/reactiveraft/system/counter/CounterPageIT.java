package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.examples.counter.FakeNode;
import io.github.reactiveraft.examples.counter.http.CounterDoor;
import io.github.reactiveraft.system.counter.CounterPage.Card;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Sinks;

/** The page of a demo that runs, in a real browser. */
@Tag("process")
class CounterPageIT {

    private static final Path SCREENSHOTS = Path.of("target", "screenshots");

    @TempDir
    private Path directory = Path.of("given by JUnit");

    @Test
    void theLeaderIsStoppedAndStartedOnThePageAndItCountsOn() throws IOException {
        try (CounterDemo demo = CounterDemo.start(directory);
                CounterPage page = CounterPage.open(demo.port())) {
            page.await("a leader", shown -> shown.leader().isPresent());
            page.add();
            page.await("an add", shown -> shown.value().equals("1"));
            Card first = page.leader().orElseThrow();

            page.press(first.id());

            page.await(
                    "another leader",
                    shown -> shown.card(first.id()).role().equals("STOPPED")
                            && shown.leader().isPresent());
            assertThat(Long.parseLong(page.leader().orElseThrow().term())).isGreaterThan(Long.parseLong(first.term()));
            page.add();
            page.await("an add without the first leader", shown -> shown.value().equals("2"));
            assertThat(page.members()).isEqualTo("Members · missing: " + first.id());
            assertThat(page.cards()).extracting(Card::vote).containsOnly("votes");
            page.await("a diagnosis", shown -> !shown.diagnosis().isEmpty());
            page.screenshot(SCREENSHOTS.resolve("counter-stopped.png"));

            page.press(first.id());

            page.await(
                    "that the first leader follows and has caught up",
                    shown -> shown.card(first.id()).role().equals("FOLLOWER")
                            && shown.leader().isPresent()
                            && shown.card(first.id())
                                    .applied()
                                    .equals(shown.leader().orElseThrow().applied()));
            page.screenshot(SCREENSHOTS.resolve("counter.png"));
            assertThat(page.errors()).isEmpty();
            assertThat(demo.process().errLines()).isEmpty();
        }
    }

    @Test
    void aChangeOfTheMembersIsShownWhileItLasts() throws IOException {
        FakeNode node = new FakeNode();
        Sinks.Empty<MemberStep> steps = Sinks.empty();
        node.members(new MemberStatus(node.id(), "h1:7001", Optional.of(node.status())));
        node.stepWith(steps.asMono().flux());
        node.members(Members.of("n1", "n3")).subscribe();
        CounterDoor.Open server = Objects.requireNonNull(
                CounterDoor.listening("127.0.0.1", 0).open(node).block());
        try (CounterPage page = CounterPage.open(server.address().getPort())) {
            page.await("the change", shown -> shown.change().endsWith("changed to n1, n3: 0 % copied"));

            steps.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);

            page.await("its end", shown -> shown.change().isEmpty());
        } finally {
            server.close().then(node.close()).block();
        }
    }
}
