package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the recipes answer and log after the whole cluster was down. */
class OutageTest extends RecipesFixture {

    private final ch.qos.logback.classic.Logger logger =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("io.github.reactiveraft");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        // A simulation keeps its lines out of the log unless this logger has a level.
        logger.setLevel(ch.qos.logback.classic.Level.WARN);
        logger.setAdditive(false);
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setAdditive(true);
        logger.setLevel(null);
    }

    @Seeds(5)
    void noMemberReturnsAKeyThatExpiredMeanwhile() {
        run(first.recipes.map("m", Codec.utf8()).put("k", "v", SECOND));

        // Longer than the wall clocks of simulated members differ.
        stopAllFor(Duration.ofDays(2));
        while (!cluster.nodes().stream().allMatch(node -> node.raft().isPresent())) {
            cluster.advance(Duration.ofMillis(1));
        }

        Flux<ClusterNode<RecipeMessage, RecipeMessage, RecipeMessage>> nodes = Flux.fromIterable(cluster.nodes());
        verify(nodes.flatMap(node -> Recipes.over(node.raft().orElseThrow(), TIMEOUT, cluster.scheduler())
                        .map("m", Codec.utf8())
                        .get("k")))
                .verifyComplete();
    }

    @Test
    void anInstanceIsListedOnceThroughout() {
        inBackground(first.recipes.service("s", Codec.utf8()).register("host"));
        inBackground(first.recipes.service("s", Codec.utf8()).register("host"));
        List<List<String>> seen =
                inBackground(second.recipes.service("s", Codec.utf8()).watch());

        stopAllFor(TIMEOUT);
        cluster.advance(TIMEOUT.multipliedBy(3));

        assertThat(seen).containsExactly(List.of("host", "host"));
    }

    @Test
    void theLogBlamesTheClusterForAnOutageAndTheProcessForAPause() {
        run(first.recipes.lock("x").acquire());
        stopAllFor(TIMEOUT);
        run(second.recipes.lock("y").acquire());
        second.threads.pause();
        cluster.advance(TIMEOUT);
        inBackground(Mono.fromRunnable(second.threads::resume));

        assertThat(warnings())
                .satisfiesExactly(
                        outage -> assertThat(outage)
                                .contains("the cluster answered no renewal")
                                .doesNotContain("clock"),
                        pause -> assertThat(pause).contains("is lost: this process was paused"));
    }

    @Test
    void aNameCannotBeginALineOfTheLog() {
        String name = "a\nb\r\u2028\u001b";
        DelayedQueue<String> queue = first.recipes.queue(name, Codec.utf8());
        run(queue.offer(""));
        inBackground(queue.withDeliveryLimit(1, first.recipes.queue(name + "2", Codec.utf8()))
                .consume(SECOND, item -> Mono.error(new IllegalStateException("As planned"))));
        run(first.recipes.semaphore(name, 1).permits(1).acquire());
        run(second.recipes.admin().revoke(RecipeName.of("semaphore", name)));
        settle();

        assertThat(warnings()).hasSize(3).allMatch(line -> line.matches("[ -~]*/a\\\\u000ab[ -~]*"));
        verify(first.recipes.semaphore(name, 2).permits(1).acquire())
                .verifyErrorMatches(refused -> refused.toString().matches("[ -~]*is in use[ -~]*"));
    }

    private void stopAllFor(Duration time) {
        cluster.nodes().forEach(cluster::crash);
        cluster.advance(time);
        cluster.nodes().forEach(cluster::restart);
    }

    private List<String> warnings() {
        return log.list.stream()
                .filter(event -> event.getLoggerName().startsWith(Recipes.class.getPackageName()))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }
}
