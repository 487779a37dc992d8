package io.github.reactiveraft.spring.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.spring.seats.BoxOffice.Booking;
import io.github.reactiveraft.spring.seats.BoxOffice.Confirm;
import io.github.reactiveraft.spring.seats.BoxOffice.Hold;
import io.github.reactiveraft.spring.seats.BoxOffice.ListBookings;
import io.github.reactiveraft.spring.seats.BoxOffice.Seat;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.util.Optional;

class BoxOfficeClusterTest {

    // snippet: cluster
    @Seeds(3)
    void holdOutlastsTheLeader(RaftClusters clusters) {
        var cluster = clusters.simulated(BoxOffice.SERVICE::machine);
        ServiceClient office = ServiceClient.of(cluster.client("web"), cluster.scheduler());
        Seat seat = new Seat("hamlet", 7);
        office.submit(new Hold(seat, "ann")).block();

        cluster.crash(cluster.leader());

        assertThatThrownBy(() -> office.submit(new Hold(seat, "bob")).block()).isInstanceOf(Refusal.class);
        office.submit(new Confirm(seat, "ann")).block();
        cluster.advance(BoxOffice.HOLD_TIME.multipliedBy(2));
        assertThat(office.read(new ListBookings("hamlet")).block())
                .containsExactly(new Row<>(seat, new Booking("ann", Optional.empty())));
    }
    // end
}
