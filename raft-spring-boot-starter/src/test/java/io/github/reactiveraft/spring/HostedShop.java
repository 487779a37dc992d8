package io.github.reactiveraft.spring;

import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Mono;

/** A sharded service beside {@link Stock}, and a bean that uses both and the recipes. */
@Import(HostedShop.Checkout.class)
class HostedShop {

    static final Table<String, Integer> ORDERS = Table.of("orders", String.class, Integer.class);

    record Place(String customer) implements Command<Integer> {}

    // snippet: clients
    record Checkout(
            @Qualifier("orders") ServiceClient orders,
            @Qualifier("stock") ServiceClient stock,
            Recipes recipes) {

        Mono<Integer> buy(String customer) {
            return recipes.lock(customer).guard(orders.submit(new Place(customer)));
        }
    }
    // end

    @Bean
    Service orders(Environment environment) {
        return Service.named("orders")
                .shards(environment.getProperty("test.shards", Integer.class, 2))
                .table(ORDERS)
                .command(
                        Place.class,
                        (place, tx) -> tx.put(
                                ORDERS,
                                place.customer(),
                                tx.get(ORDERS, place.customer()).orElse(0) + 1))
                .shardKey(Place.class, "customer")
                .build();
    }

    @Bean
    Service stock() {
        return new Stock().service();
    }
}
