package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A row that has expired has no claim to its unique value, even before it is removed. */
class ExpiredUniqueRowTest extends MachineFixture {

    record User(String name) {}

    private static final Table<Integer, User> USERS = Table.of("users", Integer.class, User.class);

    @Test
    void rowCannotBeRenewedAfterAnotherHasTakenItsValue() {
        member = Member.of(base().table(USERS.uniqueIndex("name")).build());
        run(tx -> {
            // These expire first, and use up the time of the next entries.
            IntStream.range(0, 5).forEach(n -> tx.put(ROWS, n, "brief", SECOND));
            tx.put(USERS, 1, new User("ann"), SECOND.multipliedBy(2));
        });
        member.skip(Duration.ofMinutes(1));

        code = tx -> tx.put(USERS, 2, new User("ann"));
        assertThat(step(Signature.message(RUN))).contains("result");
        code = tx -> tx.put(USERS, 1, new User("ann"));

        assertThat(step(Signature.message(RUN))).contains("refused", "users(name)");
    }
}
