package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The examples of the manual's page on changing a service. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class UpgradesTest {

    interface First {
        record User(String name) {}

        record Register(long id, String name) implements Command<Void> {}

        Table<Long, User> USERS = Table.of("users", Long.class, User.class);

        Service SERVICE = Service.named("users")
                .table(USERS)
                .voidCommand(Register.class, (register, tx) -> tx.put(USERS, register.id(), new User(register.name())))
                .build();
    }

    interface Changed {
        Table<Long, First.User> USERS = First.USERS;

        // snippet: handler
        Service SERVICE = Service.named("users")
                .table(USERS)
                .voidCommand(First.Register.class, (register, tx) -> {
                    String name = register.name().strip(); // The former release kept the spaces.
                    tx.put(USERS, register.id(), new First.User(name));
                })
                .build();
        // end
    }

    interface Second {
        // snippet: fields
        record User(
                @StoredAs("name") String fullName,
                Optional<String> email,
                @Default("0") int points) {}
        // end

        Table<Long, User> USERS = Table.of("users", Long.class, User.class);

        // snippet: feature
        Service SERVICE = Service.named("users")
                .table(USERS)
                .feature("trimmed-names")
                .voidCommand(First.Register.class, (register, tx) -> {
                    String name =
                            tx.isEnabled("trimmed-names") ? register.name().strip() : register.name();
                    tx.put(USERS, register.id(), new User(name, Optional.empty(), 0));
                })
                .build();
        // end
    }

    interface Migrating {
        Table<Long, First.User> USERS = First.USERS;

        // snippet: migration
        Table<String, First.User> ACCOUNTS = Table.of("accounts", String.class, First.User.class);

        Service SERVICE = Service.named("users")
                .table(USERS, ACCOUNTS)
                .migration("text-ids", USERS, List.of(ACCOUNTS), (row, tx) -> {
                    tx.put(ACCOUNTS, "u" + row.key(), row.value());
                    tx.remove(USERS, row.key());
                })
                .voidCommand(First.Register.class, (register, tx) -> {
                    if (tx.isEnabled("text-ids")) {
                        tx.put(ACCOUNTS, "u" + register.id(), new First.User(register.name()));
                    } else {
                        tx.put(USERS, register.id(), new First.User(register.name()));
                    }
                })
                .build();
        // end
    }

    private Service release = First.SERVICE;

    private <K, V> Map<K, V> rowsAfterUpgrade(RaftClusters clusters, Service next, Table<K, V> table) {
        var cluster = clusters.simulated(() -> release.machine());
        ServiceClient users = ServiceClient.of(cluster.backgroundClient("c1"), cluster.scheduler());
        cluster.drive(users.submit(new First.Register(1, "ann "))).block();
        release = next;
        for (var node : cluster.nodes()) {
            cluster.restart(node);
            cluster.awaitConverged().block();
        }
        cluster.advance(Duration.ofSeconds(3));
        cluster.drive(users.submit(new First.Register(2, "bob "))).block();
        Map<K, V> rows = new HashMap<>();
        cluster.drive(users.follow(table, Range.all())
                        .takeUntil(update -> update.position().isPresent()))
                .doOnNext(update -> update.applyTo(rows))
                .blockLast();
        return rows;
    }

    @Seeds(1)
    void changedHandlerChangesOnlyLaterCommands(RaftClusters clusters) {
        assertThat(rowsAfterUpgrade(clusters, Changed.SERVICE, Changed.USERS))
                .containsOnly(Map.entry(1L, new First.User("ann ")), Map.entry(2L, new First.User("bob")));
    }

    @Seeds(1)
    void featureChangesOnlyLaterCommands(RaftClusters clusters) {
        assertThat(rowsAfterUpgrade(clusters, Second.SERVICE, Second.USERS))
                .containsOnly(
                        Map.entry(1L, new Second.User("ann ", Optional.empty(), 0)),
                        Map.entry(2L, new Second.User("bob", Optional.empty(), 0)));
    }

    @Seeds(1)
    void migrationMovesTheRows(RaftClusters clusters) {
        assertThat(rowsAfterUpgrade(clusters, Migrating.SERVICE, Migrating.ACCOUNTS))
                .containsOnlyKeys("u1", "u2");
    }
}
