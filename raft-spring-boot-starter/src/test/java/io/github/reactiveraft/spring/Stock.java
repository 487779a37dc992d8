package io.github.reactiveraft.spring;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;

/** A service for tests, and its bean. */
class Stock {

    static final Table<String, Integer> COUNTS = Table.of("counts", String.class, Integer.class);

    record Add(String item, int count, @Default("1") int times) implements Command<Integer> {}

    record Count(String item) implements Query<Integer> {}

    record Items(Optional<String> cursor) implements Query<Integer> {}

    record Added(String item) {}

    record TooFew(
            String item,
            List<Integer> left,
            BigDecimal price,
            boolean isOrdered,
            @JsonIgnore String supplier) {}

    @Bean
    Service service() {
        return Service.named("stock")
                .table(COUNTS)
                .event(Added.class)
                .refusal(TooFew.class)
                .command(Add.class, Stock::add)
                .query(
                        Count.class,
                        (count, view) -> view.get(COUNTS, count.item()).orElse(0))
                .query(
                        Items.class,
                        (items, view) -> view.page(COUNTS, Range.all().after(items.cursor()), 10)
                                .rows()
                                .size())
                .build();
    }

    private static int add(Add add, Transaction tx) {
        int before = tx.get(COUNTS, add.item()).orElse(0);
        int after = before + Math.multiplyExact(add.count(), add.times());
        if (after < 0) {
            throw new Refusal(new TooFew(add.item(), List.of(before), new BigDecimal("0.10"), true, "secret"));
        }
        tx.emit(new Added(add.item()));
        return tx.put(COUNTS, add.item(), after);
    }
}
