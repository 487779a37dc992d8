package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts of an import on rows that meet other releases, limits and migrations. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class ImportVerdictsTest extends MachineFixture {

    record User(String name, Optional<String> mail) {}

    interface Former {
        record User(String name) {}

        sealed interface Contact {}

        record Post(String city) implements Contact {}
    }

    interface Lower {
        sealed interface Contact {}

        record Post(String city) implements Contact {
            public Post {
                city = city.toLowerCase(Locale.ROOT);
            }
        }
    }

    private static final Table<Integer, User> USERS = Table.of("users", Integer.class, User.class);
    private static final Table<Integer, Former.User> FORMER_USERS = Table.of("users", Integer.class, Former.User.class);
    private static final Optional<Import.Growth> DRY = Optional.of(Import.Growth.NONE);
    private static final String LARGE = "'" + "x".repeat(100_000) + "'";

    private static Import.Row row(int key, String json) {
        return new Import.Row(String.valueOf(key), json.replace('\'', '"'), Optional.empty());
    }

    private static Import.Row oldUntil(long expiresAt) {
        return new Import.Row("0", "\"old\"", Optional.of(expiresAt));
    }

    private List<String> insert(String table, Import.Row... rows) {
        return verdicts(new Import(table, List.of(rows), false, false, Optional.empty()));
    }

    private List<String> verdicts(Import request) {
        return member.submit(request).rows().stream()
                .map(row -> (row.verdict() + " " + row.cause()).strip())
                .toList();
    }

    @Test
    void retiredTableTakesNoRows() {
        deploy(base().retire("table others"));

        assertThatThrownBy(() -> insert("others", row(1, "'a'")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("only [rows]");
    }

    @Test
    void onlyABatchWithoutRowsIsAnsweredWithTheSchema() {
        assertThat(member.submit(new Import("rows", List.of(), false, false, DRY))
                        .schema())
                .contains(member.status().schema());
        assertThat(member.submit(new Import("rows", List.of(row(1, "'a'")), false, false, DRY))
                        .schema())
                .isEmpty();
    }

    @Test
    void importWaitsForTheMigrationOfItsTable() {
        beginMigration(base());

        assertThatThrownBy(() -> insert("rows", row(99, "'a'"))).isInstanceOf(RaftException.Unavailable.class);
    }

    @Test
    void batchThatHasToWaitForMemoryTellsOfTheRowsThatItHasWritten() {
        drawOn(new HeapBudget() {
            @Override
            public boolean tryHold(long batchBytes) {
                return false;
            }
        });

        assertThat(insert("rows", row(1, "'a'"), row(2, LARGE), row(3, "'c'"))).containsExactly("INSERTED");
        assertThat(member.rows(ROWS)).isEqualTo("[{'key':1,'value':'a'}]");
    }

    @Test
    void rowThatIsTooLargeIsBadButAFullHeapStopsTheBatch() {
        drawOn(new HeapBudget() {
            @Override
            public long transactionLimit() {
                return 80_000;
            }
        });
        limitHeap(0);

        assertThat(insert("rows", row(1, LARGE), row(2, "'b'"), row(3, "'c'")))
                .satisfiesExactly(
                        large -> assertThat(large).startsWith("BAD").contains("too large"),
                        full -> assertThat(full).startsWith("STOPPED The heap of a member is full"));
    }

    @ParameterizedTest
    @CsvSource({
        "1, false, EXPIRED",
        "253402214400000, true, REPLACED",
        "253402214400001, true, BAD it must not be after 9999-12-31T00:00:00Z",
        "9223372036854775807, true, UNCHANGED"
    })
    void expiryDecidesForARowWithTheSameValue(long expiresAt, boolean overwrite, String verdict) {
        fill(1);

        assertThat(verdicts(new Import("rows", List.of(oldUntil(expiresAt)), overwrite, false, Optional.empty())))
                .containsExactly(verdict);
        assertThat(member.changes).hasSize(verdict.equals("REPLACED") ? 2 : 1);
    }

    @Test
    void valueThatIsNoRecordIsComparedAsAHandlerReadsIt() {
        Table<Integer, Former.Contact> contacts = Table.of("contacts", Integer.class, Former.Contact.class);
        deploy(base().table(contacts));
        run(tx -> tx.put(contacts, 1, new Former.Post("OSLO")));
        deploy(base().table(Table.of("contacts", Integer.class, Lower.Contact.class)));

        assertThat(insert("contacts", row(1, "{'Post':{'city':'oslo'}}"), row(1, "{'Post':{'city':'bergen'}}")))
                .containsExactly("UNCHANGED", "EXISTS its value");
    }

    @Test
    void newRowCannotSetAFieldOfALaterRelease() {
        deploy(base().table(FORMER_USERS));
        deploy(base().table(USERS));
        deploy(base().table(FORMER_USERS));

        assertThat(insert("users", row(1, "{'name':'Ann','mail':'a'}")))
                .singleElement()
                .asString()
                .startsWith("BAD")
                .contains("deploy that again");
    }

    @Test
    void fieldOfTheLeadersReleaseIsKeptBeforeTheSwitch() {
        deploy(base().table(FORMER_USERS));
        member = member.restartedAs(base().table(USERS).build());

        assertThat(insert("users", row(1, "{'name':'Ann','mail':'a'}"))).containsExactly("INSERTED");
        assertThat(member.rows(USERS)).contains("'mail':'a'");
    }

    @Test
    void misspeltFieldIsNamedRatherThanTheOneThatIsThenMissing() {
        deploy(base().table(USERS));

        assertThat(insert("users", row(1, "{'nmae':'Ann'}")))
                .singleElement()
                .asString()
                .startsWith("BAD")
                .contains("nmae");
    }

    @Test
    void retiredFieldIsCountedOnceAndDoesNotExcuseAnUnknownOne() {
        deploy(base().table(USERS));
        deploy(base().table(USERS).retire("User.mail"));

        assertThat(member.machine.figures()).containsEntry("retired-fields", 1L);
        assertThat(insert("users", row(1, "{'name':'Ann','colour':'red'}")))
                .singleElement()
                .asString()
                .startsWith("BAD")
                .contains("colour")
                .doesNotContain("deploy that again");
    }

    private List<Optional<Set<String>>> uniquesOf(Import.Row... rows) {
        return member.submit(new Import("users", List.of(rows), false, false, DRY)).rows().stream()
                .map(row -> row.uniques().map(Map::keySet))
                .toList();
    }

    @Test
    void dryRunReportsOnlyTheUniqueIndexesThatWouldRefuseADuplicate() {
        Import.Row ann = row(1, "{'name':'Ann','mail':'a'}");
        ServiceBuilder unique = base().table(USERS.index("name"), USERS.uniqueIndex("mail"));
        deploy(base().table(USERS));
        deploy(unique);
        assertThat(uniquesOf(ann, row(2, "{'name':'Bob'}")))
                .containsExactly(Optional.of(Set.of("users(mail)")), Optional.empty());

        deploy(base().table(USERS));
        member = member.restartedAs(unique.build());

        assertThat(uniquesOf(ann)).containsExactly(Optional.empty());
    }

    @Test
    void dryRunLetsARowShrinkAboveTheQuota() {
        fill(2);
        setQuota(1);

        assertThat(verdicts(new Import("rows", List.of(row(0, "''"), row(2, "''")), true, false, DRY)))
                .satisfiesExactly(
                        shrunk -> assertThat(shrunk).isEqualTo("REPLACED"),
                        added -> assertThat(added).startsWith("STOPPED"));
    }

    @Test
    void dryRunAndImportBothLetARowKeepItsSizeAboveTheQuota() {
        fill(1);
        setQuota(1);
        List<Import.Row> rows = List.of(row(0, "'new'"));

        assertThat(verdicts(new Import("rows", rows, true, false, DRY))).containsExactly("REPLACED");
        assertThat(verdicts(new Import("rows", rows, true, false, Optional.empty())))
                .containsExactly("REPLACED");
    }
}
