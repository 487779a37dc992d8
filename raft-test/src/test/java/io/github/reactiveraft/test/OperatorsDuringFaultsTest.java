package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** The application's operators meet the library's own retries only when something fails. */
class OperatorsDuringFaultsTest {

    private static final long ORDER = 100;

    private boolean isShopOpen;

    private final List<Throwable> told = new ArrayList<>();

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(
            () -> new Sum() {
                @Override
                public void validate(Long delta) {
                    if (delta == ORDER && !isShopOpen) {
                        throw new IllegalStateException("the shop is closed");
                    }
                }
            },
            RaftClusterSpec::wrongClocks);

    @BeforeEach
    void start() {
        StepVerifier.create(cluster.submit(1L).then(cluster.awaitConverged())).verifyComplete();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private RaftClient<Long, String, Long> client(boolean isRemote) {
        return isRemote
                ? cluster.backgroundClient("c1")
                : cluster.followers().get(0).raft().orElseThrow();
    }

    private Flux<Long> consumer(RaftClient<Long, String, Long> client, Long... commands) {
        return Flux.just(commands).concatMap(client::submit).onErrorContinue((failure, command) -> told.add(failure));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectedCommandIsNeverExecutedUnderOnErrorContinue(boolean isRemote) {
        Disposable consumer = consumer(client(isRemote), ORDER).subscribe(result -> {}, told::add);
        cluster.advance(Duration.ofSeconds(1));
        isShopOpen = true;
        cluster.advance(Duration.ofSeconds(20));

        assertThat(told).singleElement().isInstanceOf(RaftException.Rejected.class);
        assertThat(consumer.isDisposed()).isTrue();
        StepVerifier.create(cluster.read("sum")).expectNext(1L).verifyComplete();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callEndsAtItsTimeoutUnderOnErrorContinue(boolean isRemote) {
        RaftClient<Long, String, Long> client = client(isRemote);
        cluster.nodes().forEach(cluster::isolate);
        cluster.advance(Duration.ofSeconds(5));

        Disposable consumer = consumer(client, 1L, 2L).subscribe(result -> {}, told::add);
        cluster.advance(Duration.ofSeconds(30));

        assertThat(told).isNotEmpty().hasOnlyElementsOfType(RaftException.Unavailable.class);
        assertThat(consumer.isDisposed()).isTrue();
    }

    @Test
    void endlessRetryOfAnUnknownOutcomeLeavesTheNodeServing() {
        ClusterNode<Long, String, Long> leader = cluster.leader();
        RaftClient<Long, String, Long> node = leader.raft().orElseThrow();
        StepVerifier.create(cluster.drive(node.submit(0L))).expectNext(1L).verifyComplete();
        cluster.isolate(leader);

        AtomicInteger failures = new AtomicInteger();
        Disposable call = node.submit(1L)
                .doOnError(RaftException.OutcomeUnknown.class, unknown -> failures.incrementAndGet())
                .retry(1_000_000)
                .subscribe(result -> {}, told::add);
        cluster.advance(Duration.ofSeconds(15));
        cluster.heal();

        StepVerifier.create(cluster.drive(node.read("sum"))).expectNext(1L).verifyComplete();
        assertThat(failures).hasValueBetween(100, 100_000);
        assertThat(told).isEmpty();
        call.dispose();
    }
}
