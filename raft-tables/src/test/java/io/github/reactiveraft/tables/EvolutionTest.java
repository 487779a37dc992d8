package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** Releases of one service, side by side and one after the other. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class EvolutionTest {

    enum Level {
        BASIC
    }

    record User(String name, Level level) {}

    record Add(String id, String name) implements Command<User> {}

    static final Table<String, User> USERS = Table.of("users", String.class, User.class);

    static final Table<String, String> NAMES = Table.of("names", String.class, String.class);

    static ServiceBuilder first() {
        return Service.named("users")
                .table(USERS)
                .command(Add.class, (add, tx) -> tx.put(USERS, add.id(), new User(add.name(), Level.BASIC)));
    }

    /** It adds a field to each record, a constant, a command, a table, an event, a consumer and a unique index. */
    interface Second {

        enum Level {
            GOLD,
            BASIC
        }

        record User(
                @Default("0") long number,
                Level level,
                @StoredAs("name") String title,
                Optional<String> email) {}

        record Add(String id, String name, Optional<String> email) implements Command<User> {}

        record Drop(String id) implements Command<Boolean> {}

        record Added(String id) {}

        Table<String, User> USERS = Table.of("users", String.class, User.class);
        Table<String, Long> COUNTS = Table.of("counts", String.class, Long.class);

        static ServiceBuilder builder() {
            return Service.named("users")
                    .table(USERS.uniqueIndex("title"), COUNTS)
                    .consumer(DurableConsumer.of("mailer", Added.class))
                    .feature("gold")
                    .command(Drop.class, (drop, tx) -> tx.remove(USERS, drop.id()))
                    .command(Add.class, Second::add);
        }

        private static User add(Add add, Transaction tx) {
            tx.put(COUNTS, "users", tx.get(COUNTS, "users").orElse(0L) + 1);
            tx.emit(new Added(add.id()));
            tx.schedule(add.id(), Duration.ofDays(1), new Drop(add.id()));
            Level level = tx.isEnabled("gold") || add.name().equals("unguarded") ? Level.GOLD : Level.BASIC;
            return tx.put(
                    USERS, add.id(), new User(tx.get(COUNTS, "users").orElseThrow(), level, add.name(), add.email()));
        }
    }

    private static Second.Add add(String id, String name) {
        return new Second.Add(id, name, Optional.empty());
    }

    private final Member old = Member.of(first().build());
    private final Member replaying = Member.replaying(first().build());

    @Test
    void replayingReleaseHasTheSameBytesUntilTheSwitch() {
        replaying.submit(new Add("1", "ann"));
        Member next = replaying.replayedBy(Second.builder().build());

        for (Second.Add command : List.of(add("2", "bob"), add("3", "bob"))) {
            String json = Signature.message(command).json();
            assertThat(next.send(json)).isEqualTo(replaying.send(json));
        }

        assertThat(next.changes).isEqualTo(replaying.changes);
        assertThat(next.snapshot()).isEqualTo(replaying.snapshot());
        assertThat(next.machine.digest()).isEqualTo(replaying.machine.digest());
        assertThat(next.restartedAs(first().build()).rows(USERS)).isEqualTo(replaying.rows(USERS));
    }

    @Test
    void newFieldsAndCommandsWaitForTheSwitch() {
        Member next = old.restartedAs(Second.builder().build());
        Second.Add withEmail = new Second.Add("1", "ann", Optional.of("a@example.com"));

        assertThatThrownBy(() -> next.submit(withEmail))
                .isInstanceOf(RaftException.NewerVersion.class)
                .hasMessageStartingWith("Add.email: 'Add.email' is not in the cluster's schema");
        assertThatThrownBy(() -> next.send("{\"Add\":{\"id\":\"1\",\"name\":\"a\",\"email\":null}}"))
                .isInstanceOf(RaftException.NewerVersion.class);
        assertThatThrownBy(() -> next.submit(new Second.Drop("1"))).isInstanceOf(RaftException.NewerVersion.class);
        next.upgrade();

        assertThat(next.submit(withEmail)).isEqualTo(new Second.User(1, Second.Level.GOLD, "ann", withEmail.email()));
        assertThat(next.submit(new Second.Drop("1"))).isTrue();
    }

    @Test
    void duplicatesFromBeforeAUniqueIndexStay() {
        old.submit(new Add("1", "ann"));
        old.submit(new Add("2", "ann"));
        Member next = old.restartedAs(Second.builder().build()).upgrade();

        assertThat(next.submit(add("2", "ann")).title()).isEqualTo("ann");
        assertThatThrownBy(() -> next.submit(add("3", "ann"))).isInstanceOf(Refusal.class);
    }

    @Test
    void replayingMemberStopsRatherThanStoreAConstantThatIsNotInForce() {
        Member next = replaying.restartedAs(Second.builder().build());

        assertThatThrownBy(() -> next.submit(add("1", "unguarded")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(
                        "cannot execute the command Add as the former release does: User.level: 'Level.GOLD'");
    }

    @Test
    void heldReleaseOffersNoSwitch() {
        assertThat(old.restartedAs(Second.builder().holdUpgrade(true).build())
                        .machine
                        .upgradeCommand())
                .isEmpty();
        assertThat(old.machine.upgradeCommand()).isEmpty();
    }

    @Test
    void repeatedSwitchChangesNothing() {
        Member next = old.restartedAs(Second.builder().build());
        ServiceMessage switched = next.machine.upgradeCommand().orElseThrow();
        next.upgrade();
        long digest = next.machine.digest();

        next.apply(first().build().machine().nextWakeup().orElseThrow().command());
        next.apply(switched);

        assertThat(next.machine.digest()).isEqualTo(digest);
    }

    interface Retyped {
        record User(int name, Level level) {}
    }

    interface Renamed {
        record User(String title, Level level) {}
    }

    interface Stricter {
        record Add(String id, String name) implements Command<User> {
            public Add {
                if (name.length() < 5) {
                    throw new IllegalArgumentException("The name is too short");
                }
            }
        }
    }

    private static <V> Service withUser(Class<V> type) {
        return Service.named("users")
                .table(Table.of("users", String.class, type))
                .build();
    }

    static void assertRefused(Member member, Service release, String... parts) {
        assertThatThrownBy(() -> member.replayedBy(release)).hasMessageContainingAll(parts);
        StepVerifier.create(release.machine().restore(Flux.from(member.machine.snapshot())))
                .verifyErrorSatisfies(error -> assertThat(error).hasMessageContainingAll(parts));
    }

    @Test
    void incompatibleReleaseNamesTheTypeAndTheField() {
        assertRefused(
                old,
                withUser(Retyped.User.class),
                "User.name is String in the cluster, but int here",
                "command Add is missing here");
        assertRefused(
                old,
                withUser(Renamed.User.class),
                "User.name is missing here",
                "User.title is new, so stored data lacks it");
        assertRefused(old, Service.named("other").build(), "it belongs to the service 'users'");
        assertRefused(
                old,
                Service.named("users")
                        .table(Table.of("users", Long.class, User.class))
                        .build(),
                "table users is String -> User in the cluster, but long -> User here");
    }

    @Test
    void formerReleaseStopsAfterASwitchThatWasReplayed() {
        assertRefused(
                replaying.replayedBy(Second.builder().build()).upgrade(),
                first().build(),
                "User.email is missing here");
    }

    @Test
    void stricterConstructorDoesNotDropReplayedCommands() {
        replaying.submit(new Add("1", "ann"));
        Service stricter = Service.named("users")
                .table(USERS)
                .command(Stricter.Add.class, (add, tx) -> new User("", Level.BASIC))
                .build();

        assertThatThrownBy(() -> replaying.replayedBy(stricter))
                .hasMessageContaining("refuses a command that the cluster has accepted: Add: The name is too short");
    }

    interface Retiring {
        record User(Optional<String> name, Level level) {}
    }

    interface Retired {
        record User(Level level) {}
    }

    @Test
    void retiredElementsCanBeDeletedInTheNextRelease() {
        old.submit(new EvolutionTest.Add("1", "ann"));
        Table<String, Retiring.User> users = Table.of("users", String.class, Retiring.User.class);
        record Add(String id, String name) implements Command<Retiring.User> {}
        Service retiring = Service.named("users")
                .table(users)
                .command(
                        Add.class,
                        (add, tx) -> tx.put(users, add.id(), new Retiring.User(Optional.of(add.name()), Level.BASIC)))
                .retire("User.name", "command Add")
                .build();
        Member next = old.restartedAs(retiring);
        next.submit(new Add("2", "bob"));
        assertRefused(old, withUser(Retired.User.class), "User.name is missing here");

        next.upgrade();
        Member last = next.restartedAs(withUser(Retired.User.class));

        ServiceMessage late = Signature.message(new Add("3", "eve"));
        assertThatThrownBy(() -> next.send(late.json())).hasMessageContaining("retired");
        assertThatThrownBy(() -> next.execute(late)).hasMessageContaining("retired");
        assertThatThrownBy(() -> last.execute(late)).hasMessageContaining("no command");
        assertThat(last.machine.upgradeCommand()).isEmpty();
        StepVerifier.create(withUser(Retiring.User.class).machine().restore(Flux.from(last.machine.snapshot())))
                .verifyErrorSatisfies(error -> assertThat(error).hasMessageContaining("User.name has been retired"));
    }

    @Test
    void fieldIsRetiredAfterTheMigrationsAndIsThenAbsent() {
        old.submit(new EvolutionTest.Add("1", "ann"));
        Table<String, Retiring.User> users = Table.of("users", String.class, Retiring.User.class);
        record Add(String id, String name) implements Command<Retiring.User> {}
        Service retiring = Service.named("users")
                .table(users, NAMES)
                .command(Add.class, (add, tx) -> tx.get(users, add.id()).orElseThrow())
                .migration("touch", users, (row, tx) -> tx.put(users, row.key(), row.value()))
                .migration(
                        "copy",
                        users,
                        (row, tx) -> tx.put(NAMES, row.key(), row.value().name().orElseThrow()))
                .query(
                        Get.class,
                        (get, view) -> view.get(users, "1").orElseThrow().name().isPresent())
                .retire("User.name")
                .build();

        Member next = old.restartedAs(retiring).upgrade();

        assertThat(next.rows(NAMES)).contains("'ann'");
        assertThat(next.read(new Get())).isFalse();
    }

    record Get() implements Query<Boolean> {}

    record Sorry() {}

    record Fail() implements Command<Void> {}

    @Test
    void retiredRefusalFailsOnlyItsCommand() {
        ServiceBuilder refusing = first().refusal(Sorry.class).voidCommand(Fail.class, (fail, tx) -> {
            throw new Refusal(new Sorry());
        });
        Member next = Member.of(refusing.build())
                .restartedAs(refusing.retire("refusal Sorry").build())
                .upgrade();

        assertThatThrownBy(() -> next.submit(new Fail())).isInstanceOf(HandlerException.class);
    }

    record Title(String text) {
        Title {
            text = text.substring(1);
        }
    }

    @Test
    void newReleaseRunsNoMoreConstructorsOnWhatItStores() {
        Table<String, Title> titles = Table.of("titles", String.class, Title.class);
        ServiceBuilder service = Service.named("s")
                .table(titles)
                .voidCommand(Fail.class, (fail, tx) -> tx.put(titles, "t", new Title("abcdef")));
        Member former = Member.of(service.build());
        former.submit(new Fail());

        assertThat(former.replayedBy(service.table(NAMES).build()).snapshot()).isEqualTo(former.snapshot());
    }

    @Test
    void mistakesInDeclarationsAreNamed() {
        assertThatThrownBy(() -> first().table(Table.of("more", String.class, Renamed.User.class))
                        .build())
                .hasMessageContaining("are both stored as 'User'");
        assertThatThrownBy(() -> first().table(USERS.index("nmae"))).hasMessageContaining("a field 'nmae'");
        assertThatThrownBy(() -> first().retire("Add").build()).hasMessageContaining("[command Add, table users]");
        assertThatThrownBy(() -> first().retire("User.name").build()).hasMessageContaining("make it an Optional");
        assertThatThrownBy(() -> first().validate(User.class, user -> {}).build())
                .hasMessageContaining("no command is of that type");
        assertThatThrownBy(() -> first().table(Table.of("a.b", String.class, String.class)))
                .hasMessageContaining("not a valid name");
    }
}
