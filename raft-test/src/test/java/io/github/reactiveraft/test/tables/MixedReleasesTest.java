package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.ServiceClusters;
import io.github.reactiveraft.test.tables.Shop.Count;
import io.github.reactiveraft.test.tables.Shop.Get;
import io.github.reactiveraft.test.tables.Shop.GetPriced;
import io.github.reactiveraft.test.tables.Shop.Item;
import io.github.reactiveraft.test.tables.Shop.PricedItem;
import io.github.reactiveraft.test.tables.Shop.Share;
import io.github.reactiveraft.test.tables.Shop.Stock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.test.StepVerifier;

/** Two releases of a service in one simulated cluster. */
class MixedReleasesTest {

    @Seeds(2)
    void newQueriesFieldsAndMigrationsAreNoDifference(RaftClusters clusters) {
        var cluster = clusters.simulated(Shop.FIRST::machine);
        ServiceClient shop = ServiceClusters.client(cluster, "c1");
        Service second = Shop.second().build();
        ServiceClusters.deploy(cluster.node(1), second);
        shop.submit(new Stock("pen", 10)).block();
        cluster.awaitConverged().block();

        ServiceMessage count = ServiceMessage.of("{\"Count\":{}}");
        assertThat(cluster.node(1).read(count).map(ServiceMessage::json).block())
                .isEqualTo("{\"result\":1}");
        assertThat(cluster.node(2).read(count).map(ServiceMessage::json).block())
                .contains("rejected");
        assertThat(shop.read(new Get("pen")).block()).isEqualTo(new Item(10));

        ServiceClusters.deploy(cluster.node(2), second);
        ServiceClusters.deploy(cluster.node(3), second);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(shop.read(new GetPriced("pen")).block()).isEqualTo(new PricedItem(10, 10));
        assertThat(shop.read(new Count()).block()).isEqualTo(1);
    }

    @Seeds(2)
    void changedHandlerLeavesThePastAsItIs(RaftClusters clusters) {
        var cluster = clusters.simulated(Shop.FIRST::machine);
        ServiceClient shop = ServiceClusters.client(cluster, "c1");
        shop.submit(new Stock("pen", 10)).block();

        cluster.nodes()
                .forEach(node -> ServiceClusters.deploy(node, Shop.first(2).build()));
        shop.submit(new Stock("ink", 10)).block();

        assertThat(shop.read(new Get("pen")).block()).isEqualTo(new Item(10));
        assertThat(shop.read(new Get("ink")).block()).isEqualTo(new Item(20));
    }

    @Test
    void changedHandlerIsFoundWhileTheClusterLogsCommands() {
        var cluster = RaftCluster.simulated(() -> loggingCommands(Shop.first(1).build()));
        ServiceClusters.deploy(cluster.node(2), Shop.first(2).build());

        assertThatThrownBy(() -> ServiceClusters.client(cluster, "c1")
                        .submit(new Stock("pen", 10))
                        .then(cluster.awaitConverged())
                        .block())
                .hasMessageContainingAll("Replicas differ", "Stock", "on n2", "still logs commands");
    }

    private static StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> loggingCommands(Service service) {
        return new ForwardingStateMachine<>(service.machine()) {
            @Override
            public int commandVersionAt(int featureLevel) {
                return 1;
            }
        };
    }

    @Test
    void clientMovesTimeWhileItPausesBetweenAttempts() {
        var cluster = RaftCluster.simulated(Shop.FIRST::machine);
        ServiceClient shop = ServiceClusters.client(cluster, "c1");
        shop.submit(new Stock("pen", 10)).block();
        cluster.nodes().forEach(cluster::crash);
        cluster.scheduler().schedule(() -> cluster.nodes().forEach(cluster::restart), 15, TimeUnit.SECONDS);

        StepVerifier.create(
                        shop.follow(Shop.ITEMS, Range.all()).map(Update::kind).take(3))
                .expectNext(Update.Kind.RESET, Update.Kind.PUT, Update.Kind.SYNCED)
                .expectComplete()
                .verify(Duration.ofSeconds(20));
    }

    @Test
    void failuresOfHandlersStayOutOfTheLogOfTheTest() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        root.addAppender(lines);
        try {
            var cluster = RaftCluster.simulated(Shop.FIRST::machine);
            ServiceClient shop = ServiceClusters.client(cluster, "c1");
            StepVerifier.create(shop.submit(new Stock("pen", 1)).then(shop.submit(new Share("pen", 0))))
                    .verifyError(HandlerException.class);
            cluster.check();
        } finally {
            root.detachAppender(lines);
        }

        assertThat(lines.list).noneMatch(line -> line.getLoggerName().contains("tables"));
    }
}
