package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The names of a release that was rolled back are free once all that uses them is dropped. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class DroppedTypesTest {

    record Order(long amount) {}

    private static final Table<String, Order> ORDERS = Table.of("orders", String.class, Order.class);

    interface Bad {
        record Money(double amount) {}

        sealed interface Way {}

        record Cash(List<Money> notes) implements Way {}

        record Refund(Way way) {}

        record Refunded(Money money) {}

        record TooMuch(Money money) {}

        record GiveBack(Money money) implements Command<Refund> {}

        record Order(long amount, Optional<Money> tip) {}

        static ServiceBuilder additions(ServiceBuilder service) {
            return service.table(Table.of("refunds", String.class, Refund.class))
                    .consumer(DurableConsumer.of("mailer", Refunded.class))
                    .refusal(TooMuch.class)
                    .command(GiveBack.class, (give, tx) -> new Refund(new Cash(List.of())));
        }
    }

    interface Fixed {
        record Money(BigDecimal amount, String currency) {}

        record Cash(Money money) {}

        record Refund(Cash way) {}

        record Refunded(String order) {}

        record GiveBack(Refund refund) implements Command<Void> {}

        Table<Long, Refund> REFUNDS = Table.of("refunds", Long.class, Refund.class);
        Service SERVICE = former().table(REFUNDS)
                .event(Refunded.class)
                .voidCommand(GiveBack.class, (give, tx) -> tx.put(REFUNDS, 1L, give.refund()))
                .build();
    }

    private static final List<String> ADDED =
            List.of("table refunds", "consumer mailer", "event Refunded", "refusal TooMuch", "command GiveBack");

    private static ServiceBuilder former() {
        return Service.named("shop").table(ORDERS);
    }

    private static Member rolledBackFrom(ServiceBuilder bad) {
        return Member.of(former().build())
                .restartedAs(Bad.additions(bad).build())
                .upgrade()
                .restartedAs(former().build())
                .upgrade();
    }

    @Test
    void correctedReleaseRunsAfterTheDrops() {
        Member member = rolledBackFrom(former());
        assertThatThrownBy(() -> member.restartedAs(Fixed.SERVICE))
                .hasMessageContaining(
                        "delete [command GiveBack, consumer mailer, event Refunded, refusal TooMuch, table refunds]");
        for (String used : List.of("Money", "Money.amount", "event Refunded")) {
            assertThatThrownBy(() -> member.submit(new BuiltIn.Drop(used)))
                    .as(used)
                    .isInstanceOf(Refusal.class);
        }

        ADDED.forEach(
                element -> assertThat(member.submit(new BuiltIn.Drop(element))).isTrue());

        assertThat(member.status().pending()).noneMatch(item -> item.startsWith("keep unknown"));
        Member fixed = member.restartedAs(Fixed.SERVICE).upgrade();
        fixed.submit(new Fixed.GiveBack(new Fixed.Refund(new Fixed.Cash(new Fixed.Money(BigDecimal.ONE, "EUR")))));
        assertThat(fixed.rows(Fixed.REFUNDS)).contains("EUR");
    }

    @Test
    void typeStaysWhileRowsMayHaveIt() {
        Member member = rolledBackFrom(Service.named("shop").table(Table.of("orders", String.class, Bad.Order.class)));

        ADDED.forEach(element -> member.submit(new BuiltIn.Drop(element)));

        assertThat(member.status().pending())
                .contains("keep unknown Money.amount")
                .doesNotContain("keep unknown Cash");
        assertThatThrownBy(() -> member.restartedAs(Fixed.SERVICE))
                .hasMessageContaining("Money.amount is double")
                .hasMessageNotContaining("unsafe-drop");
    }
}
