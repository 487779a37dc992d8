package io.github.reactiveraft.release;

import static io.github.reactiveraft.release.BankClients.value;
import static io.github.reactiveraft.release.NodeProcesses.COUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.tables.Delivery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service of an earlier release is upgraded, rolled back and upgraded for good, while clients of both use it. */
@Tag("sweep")
class ServiceRollbackIT {

    private static final String PRESENT = Release.CLASS_PATH;

    /** Both have the same feature level, so no setting has to keep the way back open. */
    @Test
    void nothingIsLostAndTheWayBackToTheLastReleaseStaysOpen(@TempDir Path directory) throws IOException {
        String released = Release.classPathWith(Release.V0_6.build(directory));
        assertNothingIsLost(directory, released, (nodes, clients) -> {
            clients.awaitCommandVersion(4);
            nodes.roll(PRESENT);
            takeSnapshots(clients);
            nodes.roll(released);
            nodes.roll(PRESENT);
        });
    }

    @Test
    void nothingIsLostAndTheWayBackToRelease05IsOpenUntilTheSwitch(@TempDir Path directory) throws IOException {
        String released = Release.classPathWith(Release.V0_5.build(directory));
        assertNothingIsLost(directory, released, (nodes, clients) -> {
            nodes.roll(PRESENT, "--max-feature-level", "3");
            takeSnapshots(clients);
            nodes.roll(released);
            nodes.roll(PRESENT);
            clients.awaitCommandVersion(4);
            assertIsRefused(released, nodes);
        });
    }

    private static void assertNothingIsLost(
            Path directory, String released, BiConsumer<NodeProcesses, BankClients> restarts) throws IOException {
        try (NodeProcesses nodes = new NodeProcesses(directory, BankNode.class.getName())) {
            nodes.startAll(released);
            IntStream.range(0, COUNT).forEach(nodes::awaitReady);
            try (BankClients clients = new BankClients(directory, nodes.seeds())) {
                clients.pay();
                Delivery<Bank.Paid> audit = clients.firstAudit();
                clients.startLoad("released", released);
                clients.startLoad("present", PRESENT);

                restarts.accept(nodes, clients);
                clients.startLoad("released-later", released);
                clients.finishLoads();

                assertThat(clients.firstAudit()).isEqualTo(audit);
                clients.assertNothingIsLostDoubledOrChanged();
                clients.assertEachPaymentIsMailedUnderOneId();
            }
        }
    }

    /** The release then reads a log on n0, a snapshot of the heap on n1, and one of RocksDB on n2. */
    private static void takeSnapshots(BankClients clients) {
        value(clients.admin().takeSnapshot(NodeId.of("n1")));
        value(clients.admin().takeSnapshot(NodeId.of("n2")));
    }

    private static void assertIsRefused(String released, NodeProcesses nodes) {
        nodes.start(0, released);
        assertThat(nodes.process(0).exitCode()).isNotZero();
        assertThat(nodes.process(0).errLines()).anyMatch(line -> line.contains("understands 3: upgrade"));
        nodes.start(0, PRESENT);
        nodes.awaitReady(0);
    }
}
