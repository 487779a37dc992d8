package stock;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** A second application, with a service. */
@SpringBootApplication
public class Stock {

    static final Table<String, Integer> COUNTS = Table.of("counts", String.class, Integer.class);

    record Add(String item, int count) implements Command<Integer> {}

    record TooFew(int left) {}

    public static void main(String[] arguments) {
        ApplicationContext context = SpringApplication.run(Stock.class, arguments);
        System.out.println("count " + context.getBean(Routes.class).add(new Add("tea", 1)).block()
                + " problems=" + context.containsBean("raftProblemAdvice"));
    }

    @Bean
    Service service() {
        return Service.named("stock")
                .table(COUNTS)
                .refusal(TooFew.class)
                .command(Add.class, Stock::add)
                .build();
    }

    private static int add(Add add, Transaction tx) {
        int left = tx.get(COUNTS, add.item()).orElse(0);
        if (left + add.count() < 0) {
            throw new Refusal(new TooFew(left));
        }
        return tx.put(COUNTS, add.item(), left + add.count());
    }
}
