package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The examples of the manual's page on shards. */
final class ShardedCarts {

    // snippet: service
    record Line(String customer, String product) {}

    record Put(Line line, int amount) implements Command<Integer> {}

    record CartOf(String customer) implements Query<List<Row<Line, Integer>>> {}

    record CountLines() implements Query<Long> {}

    static final Table<Line, Integer> LINES = Table.of("lines", Line.class, Integer.class);

    static final Service CARTS = Service.named("carts")
            .shards(16)
            .shardKey(LINES, "customer")
            .command(Put.class, (put, tx) -> tx.put(LINES, put.line(), put.amount()))
            .shardKey(Put.class, "line.customer")
            .query(
                    CartOf.class,
                    (cart, view) ->
                            view.scan(LINES, Range.prefix(cart.customer())).toList())
            .shardKey(CartOf.class, "customer")
            .query(CountLines.class, (count, view) -> view.count(LINES, Range.all()))
            .merge(CountLines.class, (count, parts) -> parts.stream().reduce(0L, Long::sum))
            .build();
    // end

    private ShardedCarts() {}

    static Mono<ServiceClient> start(HostServer server) {
        // snippet: start
        return server.kind(CARTS.name(), CARTS::machineFor)
                .start()
                .delayUntil(host -> host.admin().createGroup(CARTS.groupSpec()))
                .map(CARTS::client);
        // end
    }

    static Mono<Integer> putForNewCustomer(ServiceClient carts, String requestKey, String product) {
        // snippet: id
        ServiceClient once = carts.withIdempotencyKey(requestKey);
        String customer = once.idFor("customer").toString();
        return once.submit(new Put(new Line(customer, product), 1));
        // end
    }

    static Flux<Update<Line, Integer>> cartOf(ServiceClient carts, String customer) {
        // snippet: follow
        return carts.follow(LINES, Range.prefix(customer));
        // end
    }
}
