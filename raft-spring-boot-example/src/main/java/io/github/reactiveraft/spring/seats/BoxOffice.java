package io.github.reactiveraft.spring.seats;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Sells each seat of a show once. A customer holds a seat, and loses it again unless they confirm it in time. */
public final class BoxOffice {

    // snippet: state
    public static final int SEAT_COUNT = 60;
    public static final Duration HOLD_TIME = Duration.ofSeconds(30);

    public record Seat(String show, int number) {}

    /** A seat is sold if its booking has no time limit. A free seat has no booking. */
    public record Booking(String customer, Optional<Instant> heldUntil) {}

    public static final Table<Seat, Booking> BOOKINGS = Table.of("bookings", Seat.class, Booking.class);
    // end

    // snippet: requests
    public record Hold(Seat seat, String customer) implements Command<Booking> {}

    public record Confirm(Seat seat, String customer) implements Command<Booking> {}

    public record Release(Seat seat, String customer) implements Command<Void> {}

    public record ListBookings(String show) implements Query<List<Row<Seat, Booking>>> {}

    /** Another customer holds the seat, or has bought it. */
    public record Taken(Seat seat) {}

    /** Nobody holds the seat, perhaps because the hold has expired. */
    public record NotHeld(Seat seat) {}

    /** The customer has bought the seat, and cannot give it back. */
    public record AlreadySold(Seat seat) {}
    // end

    // snippet: service
    public static final Service SERVICE = Service.named("box-office")
            .table(BOOKINGS)
            .refusal(Taken.class, NotHeld.class, AlreadySold.class)
            .validate(Hold.class, BoxOffice::check)
            .command(Hold.class, BoxOffice::hold)
            .command(Confirm.class, BoxOffice::confirm)
            .voidCommand(Release.class, BoxOffice::release)
            .query(ListBookings.class, BoxOffice::list)
            .build();
    // end

    // snippet: handlers
    /** A repeated hold does not extend the time, so a request can safely be sent again. */
    private static Booking hold(Hold hold, Transaction tx) {
        Instant until = tx.now().plus(HOLD_TIME);
        return ownBooking(hold.seat(), hold.customer(), tx)
                .orElseGet(
                        () -> tx.put(BOOKINGS, hold.seat(), new Booking(hold.customer(), Optional.of(until)), until));
    }

    /** The new row has no expiry, so the seat stays sold. */
    private static Booking confirm(Confirm confirm, Transaction tx) {
        if (ownBooking(confirm.seat(), confirm.customer(), tx).isEmpty()) {
            throw new Refusal(new NotHeld(confirm.seat()));
        }
        return tx.put(BOOKINGS, confirm.seat(), new Booking(confirm.customer(), Optional.empty()));
    }

    private static void release(Release release, Transaction tx) {
        Optional<Booking> booking = ownBooking(release.seat(), release.customer(), tx);
        if (booking.isPresent() && booking.get().heldUntil().isEmpty()) {
            throw new Refusal(new AlreadySold(release.seat()));
        }
        tx.remove(BOOKINGS, release.seat());
    }

    private static List<Row<Seat, Booking>> list(ListBookings query, View view) {
        return view.scan(BOOKINGS, Range.prefix(query.show())).toList();
    }

    /** Empty if the seat is free. Refuses the command if another customer has the seat. */
    private static Optional<Booking> ownBooking(Seat seat, String customer, View view) {
        Optional<Booking> booking = view.get(BOOKINGS, seat);
        if (booking.isPresent() && !booking.get().customer().equals(customer)) {
            throw new Refusal(new Taken(seat));
        }
        return booking;
    }
    // end

    // snippet: check
    /** Only a hold creates a booking, so the other commands need no check. */
    private static void check(Hold hold) {
        if (hold.seat().number() < 1 || hold.seat().number() > SEAT_COUNT) {
            throw new IllegalArgumentException("Seats are numbered from 1 to " + SEAT_COUNT);
        }
        for (String name : List.of(hold.seat().show(), hold.customer())) {
            if (name.isBlank() || name.length() > 40) {
                throw new IllegalArgumentException("The names of shows and customers have 1 to 40 characters");
            }
        }
    }
    // end
}
