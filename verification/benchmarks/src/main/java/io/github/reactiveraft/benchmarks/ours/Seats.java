package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.tables.Command;
import org.jspecify.annotations.Nullable;

/** The records and the logic that {@link SeatsAsService} and {@link SeatsByHand} share. */
final class Seats {

    private static final int SEATS_IN_SHOW = 1_000;

    private Seats() {}

    record Key(String show, int seat) {}

    /** It takes about 100 bytes as JSON. */
    record Seat(String customer, String note, long price, long version) {}

    /** Answers with the seat's new version. */
    record Book(String show, int seat, String customer, String note, long price) implements Command<Long> {

        /** The command for a row. Each row always has the same customer, so none is refused. */
        static Book of(int row) {
            return new Book(
                    "show-" + row / SEATS_IN_SHOW,
                    row % SEATS_IN_SHOW,
                    "customer-" + row + "@example.com",
                    "aisle, step-free access",
                    4_500);
        }

        Key key() {
            return new Key(show, seat);
        }

        boolean isAllowedOn(@Nullable Seat old) {
            return old == null || old.customer().equals(customer);
        }

        Seat after(@Nullable Seat old) {
            return new Seat(customer, note, price, old == null ? 1 : old.version() + 1);
        }
    }
}
