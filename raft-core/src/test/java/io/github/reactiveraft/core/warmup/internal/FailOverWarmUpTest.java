package io.github.reactiveraft.core.warmup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.LeaderChange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.test.StepVerifier;

class FailOverWarmUpTest {

    @Test
    void secondLeaderServesAClient() {
        StepVerifier.create(FailOverWarmUp.failOver().map(LeaderChange::term))
                .expectNext(2L)
                .verifyComplete();
    }

    @Test
    void endsWithinTheSubscriptionAndIsTheSameEachTime() {
        List<LeaderChange> leaders = new ArrayList<>();

        FailOverWarmUp.failOver().repeat(1).subscribe(leaders::add);

        assertThat(leaders).hasSize(2).containsOnly(leaders.get(0));
    }

    @Test
    void operatorsReadNothingOfItsNodes() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.github.reactiveraft");
        Level before = logger.getLevel();
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            FailOverWarmUp.failOver().block();
        } finally {
            logger.setLevel(before);
            logger.detachAppender(lines);
        }

        assertThat(lines.list).isEmpty();
    }
}
