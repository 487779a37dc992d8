package io.github.reactiveraft.spring.seats;

import io.github.reactiveraft.spring.Idempotent;
import io.github.reactiveraft.spring.ServerSentEvents;
import io.github.reactiveraft.spring.seats.BoxOffice.Booking;
import io.github.reactiveraft.spring.seats.BoxOffice.Confirm;
import io.github.reactiveraft.spring.seats.BoxOffice.Hold;
import io.github.reactiveraft.spring.seats.BoxOffice.ListBookings;
import io.github.reactiveraft.spring.seats.BoxOffice.Release;
import io.github.reactiveraft.spring.seats.BoxOffice.Seat;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.ServiceClient;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Any member answers. It believes the customer's name; a real shop would take that from the login. */
// snippet: controller
@RestController
final class SeatController {

    private final ServiceClient office;
    private final ServerSentEvents events;

    SeatController(ServiceClient office, ServerSentEvents events) {
        this.office = office;
        this.events = events;
    }

    @PostMapping("/hold")
    Mono<Booking> hold(@RequestBody Hold hold, @Idempotent ServiceClient once) {
        return once.submit(hold);
    }

    @PostMapping("/confirm")
    Mono<Booking> confirm(@RequestBody Confirm confirm, @Idempotent ServiceClient once) {
        return once.submit(confirm);
    }

    @PostMapping("/release")
    Mono<Void> release(@RequestBody Release release, @Idempotent ServiceClient once) {
        return once.submit(release);
    }

    @GetMapping("/shows/{show}")
    Mono<List<Row<Seat, Booking>>> list(@PathVariable String show) {
        return office.read(new ListBookings(show));
    }

    @GetMapping("/shows/{show}/live")
    Flux<ServerSentEvent<String>> live(@PathVariable String show, @RequestHeader HttpHeaders headers) {
        return events.follow(BoxOffice.BOOKINGS, Range.prefix(show), headers);
    }
}
// end
