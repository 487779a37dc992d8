package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** No command takes one group for the whole cluster. */
@Tag("slow")
@Timeout(180)
class WholeClusterTest extends HostFixture {

    /**
     * The command, its arguments, its exit code, and a part of its output, on a host with the groups main, other and
     * bank.
     */
    private static final String ONLINE = """
        status | | 0 | exit code covers all
        diagnose | | 0 | nothing is wrong
        versions | | 0 | Feature level in use: 4
        hosts | --wide | 0 | Groups: 4
        groups | --wide | 0 | bank.1of2
        snapshot | | 0 | other: The snapshot
        erase | | 0 | bank.1of2: h1 has erased
        service | | 0 | Group bank.1of2
        failed | | 0 | Group bank.1of2
        groups backup | DIR/all | 0 | other
        verify-backup | DIR/all | 0 | other
        backup | DIR/one | 1 | covers only main
        members | | 1 | covers only main
        transfer | h1 | 1 | covers only main
        names | | 1 | covers only main
        sessions | | 1 | covers only main
        restore | DIR/all --node n1 --directory DIR/new | 2 | DIR
        """;

    private static final String OFFLINE = """
        log verify | DIR/h1 | 0 | 5 replicas
        log compact | DIR/h1 | 0 | Freed
        log dump | DIR/h1 | 2 | covers only the catalog
        log unsafe-recover | DIR/h1 --accept-data-loss | 2 | unsafe-recover-host
        log unsafe-recover-host | DIR/h1 --accept-data-loss | 0 | only voter
        """;

    /**
     * These work on the host, group, key, lock or table that their caller names, or on the whole catalog. StatusPageIT
     * has the last.
     */
    private static final String OTHERS =
            "hosts (add|drain|cancel-drain|remove|pause|resume)|groups (create|delete|move|restart|restore|unsafe-replace)"
                    + "|watch|call|table|table (ls|export|import)|holders|revoke|lock|ls|get|put|del|log|completion|ui";

    private static Stream<String> commandsOf(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .flatMap(command -> Stream.concat(
                        Stream.of(command.getCommandSpec().qualifiedName().substring("raft ".length())),
                        commandsOf(command)));
    }

    private void assertRuns(String table) {
        assertThat(table.lines().map(line -> line.split(" *\\| *", -1))).allSatisfy(row -> {
            Run run = raft((row[0] + " " + row[1]).strip());
            assertThat(run.failed(Integer.parseInt(row[2])) + run.out())
                    .contains(row[3].replace("DIR", root.toString()));
        });
    }

    private Run await(String command, String text) {
        // A command ends with an error if it is interrupted, so the timeout of the test would not end this.
        return Stream.generate(() -> raft(command))
                .limit(5_000)
                .filter(run -> (run.out() + run.err()).contains(text))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void everyCommandCoversAllGroupsOrFails() {
        assertThat(commandsOf(new CommandLine(RaftApp.class)).filter(name -> !name.matches(OTHERS)))
                .hasSameElementsAs((ONLINE + OFFLINE)
                        .lines()
                        .map(line -> line.substring(0, line.indexOf(" |")))
                        .toList());
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("recipes", group -> new RecipeMachine());
        bootstrap(1);
        List.of("main --kind recipes", "other --kind recipes", "bank --kind bank --shards 2")
                .forEach(group -> raft("groups create --replicas 1 " + group).done());
        raft("snapshot --group other").done();
        raft("put map key value --group other").done();

        assertRuns(ONLINE);
        stop(1);
        assertRuns(OFFLINE);
    }

    @Test
    void failingTaskOfAFollowerShowsEverywhere() {
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(2);
        raft("groups create a --kind echo --hosts h1,h2 --prefer h2").done();
        until(Placement::isBalanced);

        first().replica("a").orElseThrow().node().monitor(() -> Optional.of("cannot send its mail: try again"));

        assertThat(List.of(
                        "status", "diagnose", "hosts", "groups --problems", "status --group a", "diagnose --group a"))
                .map(this::raft)
                .allSatisfy(run -> assertThat(run.failed(1) + run.out()).contains("h1 cannot send its mail"));
        assertThat(first().health().reason())
                .contains("Group a on h1", "cannot send its mail")
                .doesNotContain("nothing is wrong");
    }

    @Test
    void hostWithoutAReplicaHoldsTheSwitchBack() {
        initialCount = 2;
        start(1);
        maxFeatureLevel = 2;
        start(2);
        until(Placement::isBalanced);
        raft("groups create a --kind greeter --hosts h1").done();
        raft("call Greet --group a").done();

        assertThat(raft("versions --group a").done()).contains("Version 2 is in force");
        assertThat(raft("versions").done())
                .contains(
                        "h2 has max-feature-level 2", "still possible", "Release " + MemberReport.RELEASE + ": h1, h2");
        stop(2);
        maxFeatureLevel = 4;
        start(2);

        await("versions --group a", "Version 4 is in force");
        assertThat(raft("versions").done()).contains("no longer possible").doesNotContain("held back");

        raft("groups backup DIR/all").done();
        stop(1);
        maxFeatureLevel = 2;
        start(1);
        until(Placement::isBalanced);
        assertThat(raft("groups restore DIR/all --as b --directory DIR/h1").failed(1))
                .contains("needs feature level 4");
        assertThat(raft("groups restore DIR/all/a.backup --as b --kind greeter --replicas 1 --directory DIR/h1")
                        .err())
                .contains("Check 'raft versions' before you roll back");
    }

    @Test
    void slowHandlerIsNamed() {
        bootstrap(1);
        raft("groups create a --kind greeter --replicas 1").done();
        raft("call Hang {\"number\":1} --group a");

        assertThat(raft("diagnose").err()).contains("slow handler", "command Hang");
    }

    @Test
    void restoredGroupAnswersToItsFormerName() {
        bootstrap(1);
        raft("groups create a --kind echo --replicas 1").done();
        first().group(HostAdmin.CATALOG_GROUP, new CatalogCodecs())
                .submit("make-main a")
                .block(LIMIT);
        write("main", "kept");
        raft("groups backup DIR/all").done();
        stop(1);
        start(1, root.resolve("new"));
        until(Placement::isBalanced);

        raft("groups restore DIR/all --directory DIR/new").done();

        until(now -> now.mainGroup().isPresent());
        assertThat(read("main")).isEqualTo("kept");
    }

    @Test
    void membersTellTheReleaseOfTheBuild() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml"))).contains("<version>" + MemberReport.RELEASE + ".");
    }

    @Test
    void lastReplicaIsFoundThroughAHostWithoutItsData() {
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(3);
        raft("groups create a --kind echo --hosts h2,h3 --prefer h2").done();
        write("a", "kept");
        stop(2);
        start(2, root.resolve("empty"));
        await("groups --seeds " + address(2), "has lost its majority");

        for (int seed = 1; seed <= 2; seed++) {
            raft("backup DIR/rescue" + seed + " --group a --unsafe-local --timeout 20s --seeds " + address(seed))
                    .done();
        }
    }

    record Fill(int key, int length) implements Command<Void> {}

    @Test
    void probeNamesAFullQuotaAndStaysReady() {
        Table<Integer, String> rows = Table.of("rows", Integer.class, String.class);
        Service small = Service.named("small")
                .table(rows)
                .quota(1 << 20)
                .voidCommand(Fill.class, (fill, tx) -> tx.put(rows, fill.key(), "x".repeat(fill.length())))
                .build();
        moreKinds = server -> server.kind("small", small::machineFor);
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(1);
        raft("groups create small --kind small --replicas 1").done();
        var client = small.client(first());

        StepVerifier.create(Flux.range(0, 300).concatMap(key -> client.submit(new Fill(key, 5_000))))
                .expectErrorMatches(full -> String.valueOf(full.getMessage()).contains("quota"))
                .verify(LIMIT);

        raft("diagnose").failed(1);
        assertThat(List.of(
                        first().health(),
                        first().replica("small").orElseThrow().node().health()))
                .allMatch(health -> health.isReady() && health.reason().contains("has filled its quota"));
    }
}
