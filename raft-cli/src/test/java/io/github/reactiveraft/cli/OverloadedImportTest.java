package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Flux;

/** An import into a service whose member refuses commands because of its {@code max-queue-time}. */
@Timeout(120)
@Tag("slow")
class OverloadedImportTest extends HostFixture {

    private static final int ROWS = 2_500;
    private static final Duration MAX_QUEUE_TIME = Duration.ofMillis(50);

    private final Service notes = Service.named("notes")
            .table(Table.of("notes", Long.class, String.class))
            .handlerTimeout(LIMIT)
            .voidCommand(Hang.class, (hang, tx) -> hanging.acquireUninterruptibly())
            .build();

    @BeforeEach
    void create() {
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("notes", group -> notes.machine()).maxQueueTime(MAX_QUEUE_TIME);
        bootstrap(1);
        raft("groups create notes --kind notes --replicas 1").done();
    }

    @Test
    void importPausesAndThenWritesEachRowOnce() {
        Run run = importDuringOverload("60s", hanging::release);

        assertThat(run.done()).contains("\"inserted\":" + ROWS + ",", "\"unchanged\":0", "\"unknown\":0");
        assertThat(run.err()).containsOnlyOnce("max-queue-time");
    }

    @Test
    void importStopsAtItsTimeoutAndKnowsThatTheRefusedRowsAreNotWritten() {
        Run run = importDuringOverload("3s", () -> {});
        hanging.release();

        run.failed(3);
        assertThat(run.out()).contains("\"inserted\":0", "\"unknown\":0", "\"stoppedAtLine\":2", "max-queue-time");
        assertThat(raft("table export notes --group notes").done()).isEmpty();
    }

    /** The overload begins when the import has connected, and reads its first rows. */
    private Run importDuringOverload(String timeout, Runnable onPause) {
        String rows = IntStream.range(0, ROWS).mapToObj(n -> n + ",x\n").collect(Collectors.joining());
        InputStream rest = new ByteArrayInputStream(rows.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                if (pos == 0) {
                    overload();
                }
                return super.read(bytes, offset, length);
            }
        };
        StringWriter err = new StringWriter() {
            @Override
            public void flush() {
                if (toString().contains("pauses")) {
                    onPause.run();
                }
            }
        };
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exitCode = new RaftApp(
                        Map.of("RAFT_CLUSTER", "shop", "RAFT_SEEDS", address(1)),
                        new SequenceInputStream(new ByteArrayInputStream("key,value\n".getBytes(UTF_8)), rest),
                        out)
                .execute(
                        new PrintWriter(err, true),
                        ("table import notes - --group notes --json --timeout " + timeout).split(" ", -1));
        return new Run(exitCode, out, err.toString());
    }

    /** Returns when a command has waited for longer than the limit. It does so until the test releases it. */
    private void overload() {
        notes.client(first(), "notes").submit(new Hang(1)).onErrorComplete().subscribe();
        Flux.interval(Duration.ofMillis(20))
                .filter(tick -> hanging.hasQueuedThreads())
                .next()
                .delayElement(MAX_QUEUE_TIME.multipliedBy(2))
                .block(LIMIT);
    }
}
