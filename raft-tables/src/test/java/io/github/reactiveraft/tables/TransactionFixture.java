package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A service with a table of seats. Each test gives the code of the command {@code Run}. */
abstract class TransactionFixture {

    record Key(String show, long seat) {}

    record Seat(String customer, Optional<String> code) {
        Seat(String customer) {
            this(customer, Optional.empty());
        }
    }

    record Run() implements Command<Void> {}

    record Ring(String name, int again) implements Command<Void> {}

    record Rang(String name) {}

    record Sorry(int count) {}

    record Undeclared() {}

    static final Table<Key, Seat> SEATS = Table.of("seats", Key.class, Seat.class);
    static final Index<Key, Seat> BY_CUSTOMER = SEATS.index("customer", "seat");
    static final Index<Key, Seat> BY_CODE = SEATS.uniqueIndex("code");
    static final Key A1 = new Key("a", 1);
    static final Key A2 = new Key("a", 2);
    static final Duration MINUTE = Duration.ofMinutes(1);

    Consumer<Transaction> code = tx -> {};

    final ServiceBuilder builder = Service.named("s")
            .table(BY_CUSTOMER, BY_CODE)
            .event(Rang.class)
            .refusal(Sorry.class)
            .voidCommand(Run.class, (run, tx) -> code.accept(tx))
            .voidCommand(Ring.class, (ring, tx) -> {
                tx.emit(new Rang(ring.name()));
                if (ring.again() != 0) {
                    tx.schedule(
                            ring.name(),
                            Duration.ZERO,
                            new Ring(ring.name(), 1 / (ring.again() + 1) + ring.again() - 1));
                }
            });

    Member member = Member.of(builder.build());

    void run(Consumer<Transaction> next) {
        code = next;
        member.submit(new Run());
    }

    <T> T ask(Function<View, T> question) {
        List<T> answer = new ArrayList<>();
        run(tx -> answer.add(question.apply(tx)));
        return answer.get(0);
    }

    List<String> keys(RowSource<Key, Seat> source, Range range) {
        return ask(view -> {
            List<String> keys = view.scan(source, range)
                    .map(row -> row.key().show() + row.key().seat())
                    .toList();
            assertThat(view.count(source, range)).isEqualTo(keys.size());
            return keys;
        });
    }

    void fill() {
        run(tx -> Stream.of("a", "ab", "b")
                .forEach(show -> LongStream.of(1, 2, 3)
                        .forEach(seat -> tx.put(SEATS, new Key(show, seat), new Seat("c" + seat % 2)))));
    }
}
