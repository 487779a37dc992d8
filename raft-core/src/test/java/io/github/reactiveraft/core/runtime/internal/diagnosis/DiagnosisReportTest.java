package io.github.reactiveraft.core.runtime.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A node without a leader logs why. */
class DiagnosisReportTest {

    private final Bench bench = new Bench();
    private final Logger logger = (Logger) LoggerFactory.getLogger(NodeDiagnosis.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void start() {
        lines.start();
        logger.addAppender(lines);
        new RunningNode<>(bench.parts(), bench.storage.open(Words.identity()), new Adder())
                .start()
                .subscribe();
    }

    @AfterEach
    void detach() {
        logger.detachAppender(lines);
    }

    private List<String> said() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void everyNodeSaysSoSoonAndOnceAMinute() {
        bench.pass(Duration.ofSeconds(9));
        assertThat(said()).isEmpty();

        bench.pass(Duration.ofSeconds(2));
        assertThat(said())
                .containsExactly("node=n1 term=0 n1 has no leader, because n2 at address-of-n2 (no answer) and n3 at"
                        + " address-of-n3 (no answer) have never answered: start n2 and n3, or correct the address");

        bench.pass(Duration.ofMinutes(2));
        assertThat(said()).hasSize(3);
    }
}
