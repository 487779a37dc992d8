package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.test.sim.NetworkModel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;
import reactor.util.function.Tuple2;

/** The pings that measure a bandwidth stand for the load of the busiest link, but go over all links. */
@Tag("slow")
class PaddedPingsTest {

    /** Each command takes 100 KB. */
    private static final class BulkySum extends Sum {
        @Override
        public Codec<Long> commandCodec() {
            return Codec.of(
                    delta -> ByteBuffer.allocate(100_000).putLong(0, delta).array(), ByteBuffer::getLong);
        }
    }

    @Test
    void loadOfOneGroupDoesNotFillTheNarrowLinksOfAHostWithoutIt() {
        HostCluster hosts = HostCluster.simulated(
                Map.of("sum", group -> new Sum(), "bulky", group -> new BulkySum()),
                spec -> spec.seed(1)
                        .nodes(4)
                        .network(NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS)));
        StepVerifier.create(hosts.createGroup(GroupSpec.of("bulk", "bulky")
                                .withHosts("h1", "h2", "h3")
                                .ledBy("h1"))
                        .then(hosts.createGroup(GroupSpec.of("small", "sum")
                                .withHosts("h2", "h3", "h4")
                                .ledBy("h4"))))
                .verifyComplete();
        hosts.advance(Duration.ofSeconds(15));
        for (String other : List.of("h1", "h2", "h3")) {
            hosts.narrowLink(other, "h4", 64_000);
            hosts.narrowLink("h4", other, 64_000);
        }
        hosts.slowLink("h1", "h3", Duration.ofMillis(140));
        var bulk = hosts.backgroundClient().group("bulk", new BulkySum());
        var small = hosts.backgroundClient().group("small", new Sum());

        Flux<Long> millis = Flux.interval(Duration.ofMillis(100), hosts.scheduler())
                .flatMap(tick -> small.submit(1L).elapsed(hosts.scheduler()))
                .map(Tuple2::getT1)
                .take(120)
                .takeUntilOther(Flux.interval(Duration.ofMillis(40), hosts.scheduler())
                        .flatMap(tick -> bulk.submit(1L))
                        .then());

        StepVerifier.create(hosts.drive(millis.collectSortedList(Comparator.reverseOrder())))
                .assertNext(sorted -> assertThat(sorted).hasSize(120).allMatch(time -> time < 400))
                .verifyComplete();
    }
}
