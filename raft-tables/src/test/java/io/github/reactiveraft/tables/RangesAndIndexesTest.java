package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a handler reads through ranges, pages and indexes. */
class RangesAndIndexesTest extends TransactionFixture {

    @Test
    void rangesSelectByParts() {
        fill();

        assertThat(keys(SEATS, Range.prefix("a"))).containsExactly("a1", "a2", "a3");
        assertThat(keys(SEATS, Range.prefix("a").from(2))).containsExactly("a2", "a3");
        assertThat(keys(SEATS, Range.prefix("a").before(2))).containsExactly("a1");
        assertThat(keys(SEATS, Range.prefix("b").upTo(2).descending())).containsExactly("b2", "b1");
        assertThat(keys(SEATS, Range.all().startingWith("a").from("a", 3))).containsExactly("a3", "ab1", "ab2", "ab3");
        assertThat(keys(SEATS, Range.all().from(A2).upTo("a"))).containsExactly("a2", "a3");
        assertThat(keys(SEATS, Range.prefix(A2))).containsExactly("a2");
        assertThat(keys(SEATS, Range.all().from("b").before("a"))).isEmpty();
        assertThat(keys(BY_CUSTOMER, Range.prefix("c1").from(2))).containsExactly("a3", "ab3", "b3");
        assertThat(this.<Throwable>ask(view -> catchThrowable(() -> view.scan(SEATS, Range.prefix(1)))))
                .hasMessage("part 1 of the key (String show, long seat) cannot be of the type Integer");
    }

    @Test
    void pagesCoverARangeOnceInBothDirections() {
        fill();

        for (RowSource<Key, Seat> source : List.of(SEATS, BY_CUSTOMER)) {
            for (Range range : List.of(Range.all(), Range.all().descending())) {
                List<Row<Key, Seat>> rows = new ArrayList<>();
                Optional<String> next = Optional.empty();
                do {
                    Range rest = range.after(next);
                    Page<Key, Seat> page = ask(view -> view.page(source, rest, 3));
                    assertThat(page.rows()).hasSize(3);
                    rows.addAll(page.rows());
                    next = page.next();
                } while (next.isPresent());
                assertThat(rows).isEqualTo(ask(view -> view.scan(source, range).toList()));
            }
        }
        assertThatThrownBy(() -> keys(SEATS, Range.all().after(Optional.of("%"))))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void handlerMayChangeWhatItScans() {
        fill();

        run(tx -> tx.scan(SEATS, Range.all()).forEach(row -> {
            tx.remove(SEATS, row.key());
            tx.put(SEATS, new Key("z" + row.key().show(), row.key().seat()), row.value());
        }));

        assertThat(keys(SEATS, Range.all())).hasSize(9).allMatch(key -> key.startsWith("z"));
    }

    @Test
    void indexFollowsUpdatesRemovalsExpiryAndARestore() {
        run(tx -> tx.put(SEATS, A1, new Seat("ann")));
        run(tx -> tx.put(SEATS, A1, new Seat("bob"), MINUTE));
        run(tx -> tx.put(SEATS, A2, new Seat("bob")));
        run(tx -> tx.put(SEATS, A2, new Seat("bob", Optional.of("x"))));
        assertThat(keys(BY_CUSTOMER, Range.prefix("ann"))).isEmpty();
        assertThat(this.<Optional<String>>ask(view ->
                        view.find(BY_CUSTOMER, "bob", 2).orElseThrow().value().code()))
                .contains("x");

        member = member.restartedAs(builder.build());
        assertThat(keys(BY_CUSTOMER, Range.prefix("bob"))).containsExactly("a1", "a2");
        member.advance(MINUTE.plusSeconds(1));
        run(tx -> tx.remove(SEATS, A2));

        assertThat(keys(BY_CUSTOMER, Range.all())).isEmpty();
    }

    @Test
    void uniqueIndexRefusesOnlyAnotherLiveRow() {
        Seat coded = new Seat("ann", Optional.of("x"));
        run(tx -> tx.put(SEATS, A1, coded, MINUTE));
        run(tx -> tx.put(SEATS, A1, coded, MINUTE));
        run(tx -> tx.put(SEATS, A2, new Seat("ann", Optional.of("xy"))));

        assertThatThrownBy(() -> run(tx -> tx.put(SEATS, A2, coded)))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.reason(Refusal.Duplicate.class))
                                .contains(new Refusal.Duplicate("seats(code)")));
        member.skip(MINUTE);
        run(tx -> tx.put(SEATS, A2, coded));

        assertThat(keys(BY_CODE, Range.all())).containsExactly("a2");
    }

    @Test
    void indexHasTheValueThatIsReadBack() {
        record Task(@Default("inbox") String folder) {}
        Index<String, Task> byFolder =
                Table.of("tasks", String.class, Task.class).index("folder");
        member = Member.of(builder.table(byFolder).build());
        @SuppressWarnings("NullAway")
        Task withoutFolder = new Task(null);

        run(tx -> tx.put(byFolder.table(), "t", withoutFolder));

        assertThat(this.<Long>ask(view -> view.count(byFolder, Range.prefix("inbox"))))
                .isOne();
    }

    @Test
    void cursorFitsOnlyItsOwnRange() {
        fill();
        Optional<String> cursor =
                ask(view -> view.page(SEATS, Range.prefix("a"), 1).next());

        assertThat(keys(SEATS, Range.prefix("a").before(3).after(cursor))).containsExactly("a2");
        for (Range other : List.of(
                Range.prefix("b").after(cursor),
                Range.prefix("a").descending().after(cursor),
                Range.all().after(Optional.of("undefined1")))) {
            assertThatThrownBy(() -> keys(SEATS, other)).isInstanceOf(Refusal.class);
        }
    }
}
