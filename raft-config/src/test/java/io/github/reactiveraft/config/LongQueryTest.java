package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

@Tag("slow")
@Timeout(60)
class LongQueryTest {

    record Report() implements Query<Boolean> {}

    private static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);

    @Test
    void readsThatWaitForAPermittedQueryAreNoSignOfAStall(@TempDir Path directory) {
        AtomicBoolean isOver = new AtomicBoolean(true);
        Service service = Service.named("totals")
                .table(TOTALS)
                .handlerTimeout(Duration.ofMinutes(1))
                .query(Report.class, (report, view) -> {
                    while (!isOver.get()) {
                        view.get(TOTALS, "t");
                    }
                    return true;
                })
                .build();
        var node = NodeConfig.of(Map.of(
                        "cluster", "totals",
                        "node", "n1",
                        "members", "n1=127.0.0.1:" + FreePorts.find(1).get(0),
                        "directory", directory.toString(),
                        "store", "rocksdb",
                        "election-timeout", "200ms",
                        "warm-up", "off"))
                .server(service.machine())
                .start()
                .blockOptional()
                .orElseThrow();
        ServiceClient client = ServiceClient.of(node);
        client.read(new Report()).block();
        isOver.set(false);

        CompletableFuture<List<Boolean>> reports = Flux.range(0, 2)
                .flatMap(number -> client.read(new Report()))
                .collectList()
                .toFuture();
        List<Diagnosis.Cause> causes = Flux.interval(Duration.ofMillis(100))
                .skip(10)
                .take(10)
                .map(tick -> node.diagnosis().cause())
                .collectList()
                .block();
        isOver.set(true);

        assertThat(reports.join()).containsExactly(true, true);
        node.close().block();
        // A busy machine can delay a write for a moment, but the second read has waited all the time.
        assertThat(causes).anyMatch(cause -> cause != Diagnosis.Cause.OVERLOADED);
    }
}
