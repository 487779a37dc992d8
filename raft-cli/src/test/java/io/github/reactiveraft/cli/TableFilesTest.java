package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Export and import, with a service in two shards on real sockets. */
@Timeout(120)
@Tag("slow")
class TableFilesTest extends HostFixture {

    private static final String HEADER = "key,customer,cents,placed\n";

    private static final String ITEMS = """
        {"key":{"row":1,"shelf":"007","size":"SMALL"},"value":{"serial":9007199254740993,"text":"=1+1"}}
        {"key":{"row":2,"shelf":"007","size":"LARGE"},"value":{"serial":-2,"text":"","note":"","label":"","price":1.234}}
        {"key":{"row":10,"shelf":"007","size":"LARGE"},"value":{"serial":3,"text":"a,\\"b\\";\\r\\nü😀 ","note":"'007"}}
        {"key":{"row":1,"shelf":"","size":"SMALL"},"value":{"serial":3,"text":" x","seen":"2030-01-01T00:00:00Z"}}
        {"key":{"row":1,"shelf":"b","size":"SMALL"},"value":{"serial":3,"text":"t","parts":[{"name":"]"}],\
        "origins":{"a\\"":{"Made":{}}}},"expiresAt":"2099-01-01T00:00:00Z"}
        """;

    @BeforeEach
    void create() {
        moreKinds = server -> server.kind("shop", Shop.SERVICE::machineFor);
        bootstrap(1);
        raft("groups create shop --kind shop --shards 2 --replicas 1").done();
    }

    private Run importOrders(String content, String options) {
        return raft(("table import orders - --group shop " + options).strip(), content);
    }

    private List<String> exported(String arguments) {
        return raft("table export " + arguments).done().lines().sorted().toList();
    }

    private static String orders(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> "o" + n + ",ann," + n + ",2026-04-03\n")
                .collect(Collectors.joining("", HEADER, ""));
    }

    @Test
    void exportHasWhatAHandlerReadsAndComesBackUnchangedInBothFormats() throws IOException {
        assertThat(raft("table import items - --group shop", ITEMS).done()).contains("5 inserted, 0 replaced");
        List<String> rows = exported("items --group shop");
        assertThat(rows)
                .hasSize(5)
                .anySatisfy(row -> assertThat(row)
                        .contains(
                                "\"label\":\"none\"",
                                "\"origins\":{\"a\\\"\":{\"Made\":{\"place\":\"here\"}}}",
                                "\"parts\":[{\"count\":1,\"name\":\"]\"}]",
                                "\"expiresAt\":\"2099-01-01T00:00:00Z\""));

        for (String file : List.of("a.csv", "b.tsv", "c.jsonl", "d.csv --separator ;")) {
            String name = file.substring(0, 1);
            raft("table export items --group shop -o DIR/" + file).done();
            raft("groups create " + name + " --kind shop --shards 2 --replicas 1")
                    .done();
            raft("table import items DIR/" + file.split(" ", -1)[0] + " --group " + name)
                    .done();
            assertThat(exported("items --group " + name)).as(file).isEqualTo(rows);
        }
        assertThat(Files.readString(root.resolve("a.csv")))
                .startsWith("\uFEFFshelf,row,size,label,note,origins,parts,price,seen,serial,text,row.expiresAt\r\n")
                .contains("'007,1,SMALL,none,,,[],,,'9007199254740993,'=1+1,\r\n");
        assertThat(raft("table export items --group shop -o DIR/a.csv").failed(2))
                .contains("exists");
    }

    @Test
    void rangeIsThatOfTheKeysOrderAndABackupNeedsNoCluster() {
        raft("table import items - --group shop", ITEMS).done();
        List<String> rows = exported("items --group shop");
        raft("groups backup DIR/all").done();
        stop(1);

        assertThat(exported("items --backup DIR/all")).isEqualTo(rows);
        assertThat(exported("items 007 --backup DIR/all")).hasSize(3);
        assertThat(exported("items 007 --from 007 --from 2 --before 007 --before 10 --backup DIR/all"))
                .singleElement()
                .asString()
                .contains("\"row\":2");
        assertThat(raft("table export items --backup DIR/all/shop.0of2.backup").err())
                .contains("only the rows of shard 0 of 2");
        assertThat(raft("table export nothing --backup DIR/all").failed(2)).contains("only [items, orders]");
        assertThat(raft("table export items 007 x --backup DIR/all").failed(2)).contains("'x' is not a valid int");
    }

    @Test
    void damagedOrForeignBackupGivesNoRows() throws IOException {
        importOrders(orders(10), "").done();
        raft("groups create other --kind echo --replicas 1").done();
        raft("groups backup DIR/all").done();
        Path file = root.resolve("all/shop.1of2.backup");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 50]++;
        Files.write(file, bytes);

        Run damaged = raft("table export orders --backup DIR/all --group shop");
        assertThat(damaged.failed(1)).contains("damaged");
        assertThat(damaged.out()).isEmpty();
        assertThat(raft("table export orders --backup DIR/all --group other -o DIR/x")
                        .failed(2))
                .contains("not that of a service");
        assertThat(root).isDirectoryNotContaining("glob:**/x*");
    }

    @Test
    void badRowsAreNamedAndADryRunSaysTheSame() {
        importOrders(orders(2), "").done();
        String file = orders(1) + """
                o1,bob,5,2026-04-03
                o2,bob,-5,2026-04-03
                "o
                3",bob,"1,234",2026-04-03
                o4,bob,5,03/04/2026
                o5,bob,5
                o6,bob,5,2026-04-03
                o6,bob,6,2026-04-03
                ,bob,6,2026-04-03
                """;

        Run dry = importOrders(file, "--dry-run");
        assertThat(exported("orders --group shop")).hasSize(2);
        Run real = importOrders(file, "");

        assertThat(List.of(dry, real)).allSatisfy(run -> {
            run.failed(1);
            assertThat(run.out())
                    .containsSubsequence(
                            "Line 3: the table has a row with this key, which differs in cents, customer:",
                            "Line 4, value: an order cannot cost less than nothing",
                            "Line 5, cents: '1,234' may mean",
                            "Line 7, placed: '03/04/2026'",
                            "Line 8: the row has 3 cells",
                            "Line 10: line 9 has the same key",
                            "Line 11, key: the cell is empty",
                            "1 inserted, 0 replaced. Not written: 1 already there, 7 bad");
        });
        assertThat(exported("orders --group shop")).hasSize(3);
        assertThat(importOrders(file, "--overwrite").failed(2)).contains("would lose [currency]");
    }

    @Test
    void dryRunFindsRowsOfTheFileThatShareAUniqueIndex() {
        String file = "shelf,row,size,serial,text\na,1,small,7,x\na,2,small,7,y\n";

        assertThat(raft("table import items - --group shop --dry-run", file).out())
                .contains("Line 3: line 2 has the same values in the unique index items(shelf,serial)", "1 inserted");
        assertThat(raft("table import items - --group shop", file).out())
                .contains("Line 3: another row has the same values", "1 inserted");
    }

    @Test
    void twoSpellingsOfAKeyAreOneKey() {
        String file = """
                {"key":{"shelf":"a","row":7,"size":"SMALL"},"value":{"serial":1,"text":"x"}}
                {"key":{"size":"SMALL","row":"007","shelf":"a"},"value":{"serial":2,"text":"y"}}
                """;

        assertThat(raft("table import items - --group shop --overwrite", file).out())
                .contains("Line 2: line 1 has the same key", "1 inserted, 0 replaced");
    }

    @Test
    void rowThatItsDefaultsWouldMakeTooLargeIsExportedAsItIsStored() {
        String parts = String.join(",", Collections.nCopies(80_000, "{\"name\":\"\"}"));
        String row = "{\"key\":{\"row\":1,\"shelf\":\"a\",\"size\":\"SMALL\"},\"value\":{\"parts\":[" + parts
                + "],\"serial\":1,\"text\":\"\"},\"expiresAt\":null}\n";
        raft("table import items - --group shop", row).done();

        Run export = raft("table export items --group shop");

        assertThat(export.done().length()).isEqualTo(row.length());
        assertThat(export.err()).contains("lack their defaults");
    }

    @Test
    void summaryIsExactWhenTheQuotaStopsAnImport() {
        Run dry = importOrders(orders(15_000), "--json --dry-run");
        Run stopped = importOrders(orders(15_000), "--json");
        int written = exported("orders --group shop").size();

        stopped.failed(1);
        assertThat(written).isBetween(10_000, 14_000);
        assertThat(stopped.out()).contains("\"inserted\":" + written + ",", "\"unknown\":0", "quota");
        assertThat(dry.out()).isEqualTo(stopped.out().replace("\"dryRun\":false", "\"dryRun\":true"));
    }

    @Test
    void importGoesOnAfterAFileThatBrokeOff() {
        Run broken = importOrders(orders(2_500) + "o2500,\"ann", "");
        broken.failed(1);
        assertThat(broken.out()).contains("2500 inserted", "Stopped at line 2502", "quote");

        assertThat(importOrders(orders(3_000), "").done()).contains("500 inserted", "2500 already there");
    }

    @Test
    void filesWorkAsPeopleSaveThem() throws IOException {
        String row = "o1,Zoë,5,2026-04-03\n";
        importOrders(HEADER + row, "").done();
        Map<String, byte[]> variants = Map.of(
                "",
                ("\uFEFF" + HEADER + row).replace(',', '\t').getBytes(StandardCharsets.UTF_16LE),
                " --encoding windows-1252",
                (HEADER + row).replace(',', ';').replace("\n", "\r").getBytes(StandardCharsets.ISO_8859_1),
                " --column key=ID --ignore-column notes",
                "\uFEFFOrders of \"April,,,\n\nPLACED,Notes,ID,Cents,Customer,\r\n,,,\r\n2026-04-03,x,o1,5,Zoë\r\n\r\n"
                        .getBytes(UTF_8),
                " --format csv",
                (HEADER + row).replace(",", ", ").getBytes(UTF_8));

        for (Map.Entry<String, byte[]> variant : variants.entrySet()) {
            Files.write(root.resolve("file"), variant.getValue());
            assertThat(raft("table import orders DIR/file --group shop" + variant.getKey())
                            .done())
                    .contains("0 inserted, 0 replaced. Not written: 1 already there");
        }
        Files.write(root.resolve("file"), (HEADER + row).getBytes(StandardCharsets.ISO_8859_1));
        assertThat(raft("table import orders DIR/file --group shop").out())
                .contains("Line 2 is not valid UTF-8", "--encoding");
        assertThat(importOrders(row + HEADER, "").failed(2)).contains("Line 1 may be a row", "--header-line 2");
        assertThat(importOrders("id,customer,cents,placed\n" + row, "").failed(2))
                .contains("--column key=HEADER", "[id]");
        assertThat(importOrders("[{}]", "").failed(2)).contains("JSON array");
    }

    @Test
    void listingHasDefaultsAndImportedRowsReachLiveQueries() {
        ServiceClient shop = Shop.SERVICE.client(first(), "shop");
        var update = shop.follow(Shop.ORDERS, Range.all())
                .takeUntil(any -> any.toString().contains("o0"))
                .cache();
        update.blockFirst(LIMIT);

        importOrders(orders(1), "").done();

        assertThat(update.blockLast(LIMIT)).asString().contains("ann");
        assertThat(raft("table ls orders --json --group shop." + Shop.SERVICE.shardOf("o0") + "of2")
                        .done())
                .contains("\"currency\":\"EUR\"");
    }
}
