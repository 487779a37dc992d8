package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.test.ServiceTester;
import io.github.reactiveraft.test.tables.Shop.Count;
import io.github.reactiveraft.test.tables.Shop.Get;
import io.github.reactiveraft.test.tables.Shop.GetPriced;
import io.github.reactiveraft.test.tables.Shop.Item;
import io.github.reactiveraft.test.tables.Shop.PricedItem;
import io.github.reactiveraft.test.tables.Shop.Reserve;
import io.github.reactiveraft.test.tables.Shop.Share;
import io.github.reactiveraft.test.tables.Shop.Shared;
import io.github.reactiveraft.test.tables.Shop.Stock;
import io.github.reactiveraft.test.tables.Shop.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceTesterTest {

    private final ServiceTester shop = ServiceTester.of(Shop.FIRST);
    private final Instant start = shop.now();

    @BeforeEach
    void stock() {
        shop.submit(new Stock("pen", 10));
    }

    @Test
    void resultsRowsAndEventsAreTyped() {
        assertThat(shop.submit(new Share("pen", 2))).isEqualTo(5);

        assertThat(shop.read(new Get("pen"))).isEqualTo(new Item(10));
        assertThat(shop.rows(Shop.ITEMS)).isEqualTo(Map.of("pen", new Item(10)));
        assertThat(shop.events(Shared.class)).containsExactly(new Shared("pen", start));
    }

    @Test
    @SuppressWarnings("NullAway") // A null field must be refused.
    void eachKindOfFailureHasItsExceptionAndChangesNothing() {
        assertThatThrownBy(() -> shop.submit(new Share("ink", 1)))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reason(Unknown.class)).contains(new Unknown("ink")));
        assertThatThrownBy(() -> shop.submit(new Share("pen", 0)))
                .isInstanceOf(HandlerException.class)
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> shop.read(new Get("ink")))
                .isInstanceOf(HandlerException.class)
                .hasCauseInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(() -> shop.submit(new Stock("pen", -1))).isInstanceOf(RaftException.Rejected.class);
        assertThatThrownBy(() -> shop.submit(new Stock(null, 1))).isInstanceOf(RaftException.Rejected.class);
        assertThatThrownBy(() -> shop.read(new Count())).isInstanceOf(RaftException.Rejected.class);
        assertThatThrownBy(() -> shop.events(Item.class)).isInstanceOf(RaftException.Rejected.class);
        assertThatThrownBy(() -> shop.advance(Duration.ofSeconds(-1))).isInstanceOf(IllegalArgumentException.class);

        assertThat(shop.events(Shared.class)).isEmpty();
        assertThat(shop.failures()).isEmpty();
    }

    @Test
    void rowsExpireAndTimersFireOnTimeAlsoAfterARestart() {
        shop.submit(new Reserve("pen", 60));
        shop.submit(new Reserve("ink", 30));
        shop.restart();

        shop.advance(Duration.ofMillis(59_999));
        assertThat(shop.rows(Shop.RESERVED)).containsOnlyKeys("pen");
        assertThat(shop.events(Shared.class)).isEmpty();
        assertThat(shop.failures())
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContaining("timer with the command Share")
                        .hasCauseInstanceOf(Refusal.class));

        shop.advance(Duration.ofMillis(1));
        assertThat(shop.rows(Shop.RESERVED)).isEmpty();
        assertThat(shop.events(Shared.class)).containsExactly(new Shared("pen", start.plusSeconds(60)));
    }

    @Test
    void repeatedKeyGetsItsOwnFailureAndNotThatOfATimer() {
        shop.submit(new Reserve("ink", 1));
        shop.advance(Duration.ofSeconds(1));

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThatThrownBy(() -> shop.submit(new Share("pen", 0), "key"))
                    .isInstanceOf(HandlerException.class)
                    .hasMessageContaining("ArithmeticException");
        }

        assertThat(shop.failures()).hasSize(1);
    }

    @Test
    void failureWhoseKeyDoesNotFitIsRefusedSoThatItDoesNotLookFinal() {
        for (int i = 0; i < 100; i++) {
            shop.submit(new Stock("pen" + i, 1));
        }
        shop.upgrade(Shop.first(1).quota(4_096).build());

        assertThatThrownBy(() -> shop.submit(new Share("pen", 0), "key"))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reason(Refusal.QuotaExceeded.class))
                                .isPresent());
        assertThat(shop.failures()).isEmpty();
    }

    @Test
    void moreTimersThanOneEntryRunsAllFire() {
        for (int i = 0; i < 600; i++) {
            shop.submit(new Stock("pen" + i, 1));
            shop.submit(new Reserve("pen" + i, 1));
        }

        shop.advance(Duration.ofSeconds(1));

        assertThat(shop.events(Shared.class)).hasSize(600);
    }

    @Test
    void upgradeRunsTheMigrationAndReportsTheRowsThatFail() {
        shop.submit(new Stock("ink", 0));

        shop.upgrade(Shop.second().build());

        assertThat(shop.rows(Shop.PRICED))
                .isEqualTo(Map.of("pen", new PricedItem(10, 10), "ink", new PricedItem(0, 0)));
        assertThat(shop.failures())
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContaining("migration prices")
                        .hasCauseInstanceOf(ArithmeticException.class));
    }

    @Test
    void migrationCanBeRolledBackOnlyBeforeTheSwitch() {
        shop.upgrade(Shop.second().holdUpgrade(true).build());
        shop.submit(new Stock("ink", 2));
        shop.upgrade(Shop.FIRST);
        shop.upgrade(Shop.second().build());

        assertThatThrownBy(() -> shop.upgrade(Shop.FIRST))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("prices");
        assertThat(shop.read(new GetPriced("ink"))).isEqualTo(new PricedItem(2, 50));
    }

    @Test
    void changedHandlerAffectsOnlyLaterCommands() {
        shop.upgrade(Shop.first(2).build());
        shop.submit(new Stock("ink", 10));

        assertThat(shop.rows(Shop.ITEMS)).isEqualTo(Map.of("pen", new Item(10), "ink", new Item(20)));
    }

    @Test
    void earlierReleaseKeepsAnAddedField() {
        shop.upgrade(Shop.priced().build());
        shop.submit(new Stock("pen", 1));

        shop.upgrade(Shop.FIRST);
        shop.submit(new Stock("pen", 2));
        shop.upgrade(Shop.priced().build());

        assertThat(shop.read(new GetPriced("pen"))).isEqualTo(new PricedItem(2, 5));
    }

    @Test
    void keyGivesTheFirstOutcomeUntilItExpires() {
        shop.submit(new Share("pen", 2), "k");
        shop.submit(new Stock("pen", 20));
        shop.restart();

        assertThat(shop.submit(new Share("pen", 2), "k")).isEqualTo(5);
        assertThatThrownBy(() -> shop.submit(new Share("pen", 1), "k"))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reason(Refusal.KeyReused.class))
                                .isPresent());
        assertThatThrownBy(() -> shop.submit(new Share("pen", 1), "")).isInstanceOf(RaftException.Rejected.class);
        shop.advance(Duration.ofDays(1));
        assertThat(shop.submit(new Share("pen", 2), "k")).isEqualTo(10);
    }

    @Test
    void snapshotOfAnEarlierReleaseIsMigratedAndADamagedOneIsRefused() {
        shop.advance(Duration.ofDays(1));
        byte[] snapshot = shop.snapshot();

        ServiceTester next = ServiceTester.restore(Shop.second().build(), snapshot);

        assertThat(next.read(new GetPriced("pen"))).isEqualTo(new PricedItem(10, 10));
        assertThat(next.now()).isEqualTo(shop.now());
        assertThatThrownBy(() -> ServiceTester.restore(Shop.FIRST, Arrays.copyOf(snapshot, snapshot.length - 1)))
                .isInstanceOf(IllegalStateException.class);
    }
}
