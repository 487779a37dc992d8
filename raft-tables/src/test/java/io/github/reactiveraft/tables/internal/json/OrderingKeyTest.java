package io.github.reactiveraft.tables.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.Default;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OrderingKeyTest {

    enum Region {
        NORTH
    }

    record Customer(Region region, @Default("0") int number) {}

    sealed interface Payment {}

    record Charged(Customer customer, Optional<String> coupon, long amount) implements Payment {}

    record Refunded(Customer customer, @Default("none") String coupon, String amount) implements Payment {}

    private static Optional<String> keyOf(String field, String event) {
        return new OrderingKey(Payment.class, field).in(Json.utf8(event));
    }

    @Test
    void equalValuesGiveOneKeyInAllTypesOfEvents() {
        Optional<String> key = keyOf("customer", "{\"Charged\":{\"customer\":{\"region\":\"NORTH\"}}}");

        assertThat(key)
                .isPresent()
                .isEqualTo(keyOf("customer", "{\"Refunded\":{\"customer\":{\"number\":0,\"region\":\"NORTH\"}}}"))
                .isEqualTo(keyOf("customer", "{\"OfALaterRelease\":{\"customer\":{\"region\":\"NORTH\"}}}"))
                .isNotEqualTo(keyOf("customer", "{\"Charged\":{\"customer\":{\"region\":\"SOUTH\"}}}"));
        assertThat(keyOf("coupon", "{\"Refunded\":{\"coupon\":\"new\"}}"))
                .isPresent()
                .isEqualTo(keyOf("coupon", "{\"Charged\":{\"coupon\":\"new\"}}"));
        assertThat(keyOf("customer.number", "{\"Charged\":{\"customer\":{\"number\":7}}}"))
                .contains("7");
    }

    @Test
    void eventWithoutTheFieldHasNoKey() {
        assertThat(keyOf("coupon", "{\"Refunded\":{}}")).isEmpty();
        assertThat(keyOf("coupon", "{\"OfALaterRelease\":{}}")).isEmpty();
        assertThat(keyOf("customer.region", "{\"Charged\":{}}")).isEmpty();
    }

    @Test
    void fieldNeedsOneType() {
        assertThatThrownBy(() -> new OrderingKey(Payment.class, "amount"))
                .hasMessageContaining("{Charged=long, Refunded=String}");
    }
}
