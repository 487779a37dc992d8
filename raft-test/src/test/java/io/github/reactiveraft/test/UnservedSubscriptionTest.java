package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.BaseSubscriber;

/** A subscriber that would drop the error of the limit fails the test instead. */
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
    void runGoesOnIfTheErrorIsHandled() {
        cluster.node(1).watch().subscribe(change -> {}, seen::add);
        cluster.node(1).watch().onErrorComplete().subscribe(seen::add);

        assertThat(seen).singleElement().isInstanceOf(AssertionError.class);
        assertThat(cluster.submit(1L).block()).isEqualTo(1);
        cluster.check();
        cluster.close();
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
