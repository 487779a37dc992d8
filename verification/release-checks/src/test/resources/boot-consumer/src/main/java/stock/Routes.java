package stock;

import io.github.reactiveraft.spring.ServerSentEvents;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import org.springframework.http.HttpHeaders;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@RestController
record Routes(ServiceClient stock, ServerSentEvents events) {

    @PostMapping("/add")
    Mono<Integer> add(@RequestBody Stock.Add add) {
        return stock.submit(add);
    }

    @GetMapping("/live")
    Flux<ServerSentEvent<String>> live(@RequestHeader HttpHeaders headers) {
        return events.follow(Stock.COUNTS, Range.all(), headers);
    }
}
