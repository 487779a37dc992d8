package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.BaseSubscriber;

/** A watch that the limit ends behind the back of a test fails that test. */
class UnservedSubscriptionTest {

    private static final String REMEDY = "backgroundClient";

    private final RaftCluster<Long, String, Long> cluster =
            RaftCluster.simulated(Sum::new, spec -> spec.limit(Duration.ofSeconds(3)));
    private final List<Object> seen = new ArrayList<>();

    @Test
    void watchWithoutAnErrorHandlerFailsEveryLaterCall() {
        cluster.node(1).watch().subscribe(seen::add);

        assertThatThrownBy(cluster.submit(1L)::block).hasMessageContaining(REMEDY);
        assertThatThrownBy(() -> cluster.advance(Duration.ofSeconds(1))).hasMessageContaining(REMEDY);
        assertThatThrownBy(cluster::check).hasMessageContaining(REMEDY);
        assertThatThrownBy(cluster::close).hasMessageContaining(REMEDY);
    }

    @Test
    void operatorsDoNotHideIt() {
        cluster.client("c1")
                .watch()
                .next()
                .onErrorMap(IllegalStateException::new)
                .subscribe(seen::add);

        assertThatThrownBy(cluster::close).hasMessageContaining(REMEDY);
    }

    @Test
    void baseSubscriberWithoutAnErrorHookFailsToo() {
        cluster.client("c1").watch().map(Change::value).subscribe(new BaseSubscriber<Object>() {});

        assertThatThrownBy(cluster::close).hasMessageContaining(REMEDY);
    }

    @Test
    void watchThatHasSeenNothingFailsEvenWithAnErrorHandler() {
        cluster.node(1).watch().subscribe(seen::add, error -> {});

        assertThatThrownBy(cluster::close).hasMessageContaining(REMEDY);
    }

    @Test
    void watchOfPastChangesFailsOnlyIfItMissesALaterCommand() {
        cluster.submit(5L).block();
        cluster.node(1).watch(1).subscribe(change -> seen.add(change.value()));
        cluster.check();

        assertThat(seen).containsExactly(5L);
        assertThat(cluster.submit(1L).block()).isEqualTo(6);
        assertThatThrownBy(cluster::check).hasMessageContaining(REMEDY);
        assertThatThrownBy(cluster::close).hasMessageContaining(REMEDY);
    }

    @Test
    void remedyGetsTheChanges() {
        cluster.backgroundClient("c1").watch(1).subscribe(change -> seen.add(change.value()));

        cluster.submit(5L).block();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(seen).containsExactly(5L);
        cluster.close();
    }
}
