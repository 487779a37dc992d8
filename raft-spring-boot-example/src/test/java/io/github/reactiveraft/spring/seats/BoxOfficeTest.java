package io.github.reactiveraft.spring.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.spring.seats.BoxOffice.AlreadySold;
import io.github.reactiveraft.spring.seats.BoxOffice.Booking;
import io.github.reactiveraft.spring.seats.BoxOffice.Confirm;
import io.github.reactiveraft.spring.seats.BoxOffice.Hold;
import io.github.reactiveraft.spring.seats.BoxOffice.ListBookings;
import io.github.reactiveraft.spring.seats.BoxOffice.NotHeld;
import io.github.reactiveraft.spring.seats.BoxOffice.Release;
import io.github.reactiveraft.spring.seats.BoxOffice.Seat;
import io.github.reactiveraft.spring.seats.BoxOffice.Taken;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.test.ServiceTester;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BoxOfficeTest {

    // snippet: unit
    private final ServiceTester office = ServiceTester.of(BoxOffice.SERVICE);
    private final Seat seat = new Seat("hamlet", 7);

    @Test
    void holdExpires() {
        office.submit(new Hold(seat, "ann"));
        assertRefused(new Hold(seat, "bob"), new Taken(seat));

        office.advance(BoxOffice.HOLD_TIME);

        assertRefused(new Confirm(seat, "ann"), new NotHeld(seat));
        assertThat(office.submit(new Hold(seat, "bob")).customer()).isEqualTo("bob");
    }

    private void assertRefused(Command<?> command, Record reason) {
        assertThatThrownBy(() -> office.submit(command))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reason(reason.getClass())).isEqualTo(Optional.of(reason)));
    }
    // end

    @Test
    void repeatedHoldKeepsItsTime() {
        Booking first = office.submit(new Hold(seat, "ann"));
        office.advance(Duration.ofSeconds(10));

        assertThat(office.submit(new Hold(seat, "ann"))).isEqualTo(first);
    }

    @Test
    void onlyTheHolderConfirmsOrReleases() {
        office.submit(new Hold(seat, "ann"));

        assertRefused(new Confirm(seat, "bob"), new Taken(seat));
        assertRefused(new Release(seat, "bob"), new Taken(seat));
        office.submit(new Release(seat, "ann"));
        office.submit(new Release(seat, "ann"));
        assertThat(office.rows(BoxOffice.BOOKINGS)).isEmpty();
    }

    @Test
    void soldSeatStaysSold() {
        office.submit(new Hold(seat, "ann"));
        Booking sold = office.submit(new Confirm(seat, "ann"));

        assertThat(office.submit(new Confirm(seat, "ann"))).isEqualTo(sold);
        assertThat(office.submit(new Hold(seat, "ann"))).isEqualTo(sold);
        assertRefused(new Release(seat, "ann"), new AlreadySold(seat));
        office.advance(Duration.ofDays(1));
        assertThat(office.read(new ListBookings("hamlet"))).containsExactly(new Row<>(seat, sold));
        assertThat(office.read(new ListBookings("ham"))).isEmpty();
    }

    @Test
    void invalidHoldsAreRejected() {
        for (Hold hold : List.of(
                new Hold(new Seat("hamlet", 0), "ann"),
                new Hold(new Seat("hamlet", BoxOffice.SEAT_COUNT + 1), "ann"),
                new Hold(new Seat("x".repeat(41), 1), "ann"),
                new Hold(seat, " "))) {
            assertThatThrownBy(() -> office.submit(hold)).isInstanceOf(RaftException.Rejected.class);
        }
    }
}
