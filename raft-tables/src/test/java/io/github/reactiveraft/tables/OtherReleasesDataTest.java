package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Rows, events and indexes that another release has written or declared. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class OtherReleasesDataTest extends MachineFixture {

    interface Former {
        sealed interface News {}

        record Opened() implements News {}

        enum State {
            OPEN
        }

        record Account(String name, State state) {
            public Account {
                if (name.isEmpty()) {
                    throw new IllegalArgumentException("An account needs a name");
                }
            }
        }
    }

    interface Later {
        enum State {
            OPEN,
            FROZEN
        }

        record Account(String name, State state) {}
    }

    interface Noted {
        record Account(String name, Former.State state, Optional<String> note) {}
    }

    interface Unnamed {
        record Account(Optional<String> name, Former.State state) {}
    }

    interface Lax {
        record Account(String name, Former.State state) {}
    }

    sealed interface News {}

    record Opened() implements News {}

    record Closed() implements News {}

    private static final Table<Integer, Former.Account> FORMER =
            Table.of("accounts", Integer.class, Former.Account.class);
    private static final Table<Integer, Later.Account> LATER = Table.of("accounts", Integer.class, Later.Account.class);
    private static final Table<Integer, Noted.Account> NOTED = Table.of("accounts", Integer.class, Noted.Account.class);
    private static final Table<Integer, Lax.Account> LAX = Table.of("accounts", Integer.class, Lax.Account.class);
    private static final Former.Account ANN = new Former.Account("ann", Former.State.OPEN);

    private void assertFailsForGood(Consumer<Transaction> handler) {
        assertThatThrownBy(() -> run("final", handler)).isInstanceOf(HandlerException.class);
        assertThatThrownBy(() -> run("final", tx -> {})).isInstanceOf(HandlerException.class);
    }

    @Test
    void keyWaitsForALaterConstantButNotForAConstructorThatRefusesARow() {
        deploy(base().table(FORMER));
        deploy(base().table(LATER));
        run(tx -> {
            tx.put(LATER, 1, new Later.Account("ann", Later.State.FROZEN));
            tx.put(LATER, 2, new Later.Account("", Later.State.OPEN));
        });
        deploy(base().table(FORMER));

        assertThatThrownBy(() -> run("key", tx -> tx.get(FORMER, 1))).isInstanceOf(RaftException.NewerVersion.class);
        assertFailsForGood(tx -> tx.get(FORMER, 2));

        deploy(base().table(LATER));
        assertThat(run("key", tx -> tx.get(LATER, 1))).isPositive();
    }

    @Test
    void rowThatNoReleaseCanReadIsAFailure() {
        deploy(base().table(FORMER));
        code = tx -> tx.put(FORMER, 1, ANN);
        ByteBuffer writes = execute(member.begin(false), RUN);
        String text = StandardCharsets.ISO_8859_1.decode(writes).toString();
        install(StandardCharsets.ISO_8859_1.encode(text.replace("OPEN", "GONE")));

        assertFailsForGood(tx -> tx.get(FORMER, 1));
    }

    @Test
    void commandDoesNotWaitForAFieldToBecomeOptionalInATableThatIsBeingRetired() {
        Table<Integer, Unnamed.Account> unnamed = Table.of("accounts", Integer.class, Unnamed.Account.class);
        deploy(base().table(FORMER));

        member = member.restartedAs(
                base().table(unnamed).retire("table accounts").build());

        assertFailsForGood(tx -> tx.put(unnamed, 1, new Unnamed.Account(Optional.empty(), Former.State.OPEN)));
    }

    @Test
    @SuppressWarnings("NullAway") // A handler passes null for a required field.
    void invalidValueIsAFailureEvenDuringAnUpgrade() {
        member = member.restartedAs(base().table(LATER).build());

        assertFailsForGood(tx -> tx.put(LATER, 1, new Later.Account(null, Later.State.OPEN)));
    }

    @Test
    void memberThatReplaysStopsAtAnUnreadableRowOnlyIfOthersMayRunTheFormerRelease() {
        member = Member.replaying(base().table(LAX).build());
        run(tx -> tx.put(LAX, 1, new Lax.Account("", Former.State.OPEN)));

        deploy(base().table(FORMER));
        assertThatThrownBy(() -> run(tx -> tx.get(FORMER, 1))).isInstanceOf(HandlerException.class);

        member = member.restartedAs(base().table(FORMER).feature("next").build());
        assertThatThrownBy(() -> run(tx -> tx.get(FORMER, 1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("as the former release does");
    }

    @Test
    void expiredRowDoesNotPassOnItsLaterFields() {
        deploy(base().table(FORMER));
        deploy(base().table(NOTED));
        Noted.Account noted = new Noted.Account("bob", Former.State.OPEN, Optional.of("secret"));
        run(tx -> List.of(1, 2).forEach(key -> tx.put(NOTED, key, noted, SECOND)));
        deploy(base().table(FORMER));
        member.skip(SECOND);

        code = tx -> tx.put(FORMER, 2, ANN);
        step(Signature.message(RUN));

        assertThat(member.rows(FORMER)).isEqualTo("[{'key':2,'value':{'name':'ann','state':'OPEN'}}]");
    }

    @Test
    void runningMemberIndexesItsRowsWhenALaterUniqueIndexComesIntoForce() {
        Service former = base().table(FORMER).build();
        member = Member.of(former);
        run(tx -> tx.put(FORMER, 1, ANN));

        member = member.replayedBy(base().table(FORMER.uniqueIndex("name")).build())
                .upgrade()
                .replayedBy(former);

        // The handlers run on the heap and on disk in turns.
        for (int key : List.of(2, 3)) {
            assertThatThrownBy(() -> run(tx -> tx.put(FORMER, key, ANN)))
                    .isInstanceOf(Refusal.class)
                    .hasMessageContaining("accounts(name)");
        }
        assertThat(member.rows(FORMER)).isEqualTo("[{'key':1,'value':{'name':'ann','state':'OPEN'}}]");
    }

    @Test
    void retiredEventIsLeftOut() {
        deploy(base().event(News.class));
        deploy(base().event(News.class).retire("event News"));

        run(tx -> List.of(new Opened(), new Mail("ann")).forEach(tx::emit));

        assertThat(member.changes).singleElement().asString().contains("ann");
    }

    @Test
    void memberThatReplaysLeavesOutAKindOfEventThatOthersMayNotKnow() {
        member = Member.replaying(base().event(Former.News.class).build())
                .restartedAs(base().event(News.class).build());

        run(tx -> List.of(new Opened(), new Closed()).forEach(tx::emit));

        assertThat(member.changes).singleElement().asString().contains("Opened");
    }
}
