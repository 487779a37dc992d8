package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.RecordMachineBuilder;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code raft versions} promises no rollback that the former release of the application would not survive. */
@Tag("slow")
@Timeout(120)
class VersionsCommandTest extends HostFixture {

    private static final String NEVER = "The application cannot be rolled back to a release from before ";
    private static final Table<String, Required> ROWS = Table.of("rows", String.class, Required.class);

    @StoredAs("Row")
    record Required(String name) {}

    @StoredAs("Row")
    record Relaxed(Optional<String> name) {}

    private static StateMachine<String, String, String> echoAt(int version) {
        return new ForwardingStateMachine<>(new Echo()) {
            @Override
            public int commandVersion() {
                return version;
            }

            @Override
            public int commandVersionAt(int featureLevel) {
                return version;
            }
        };
    }

    private static ServiceBuilder service() {
        return Service.named("app").table(ROWS);
    }

    private static RecordMachineBuilder<Required> records() {
        return RecordMachine.of(Required.class, new Required("")).query(Greet.class, (greet, state) -> "hello");
    }

    /** Starts the first host with this release of the group a, and waits until that serves. */
    private void deploy(Supplier<StateMachine<?, ?, ?>> release) {
        moreKinds = server -> server.kind("app", group -> release.get());
        if (running.isEmpty()) {
            bootstrap(1);
            raft("groups create a --kind app --replicas 1").done();
        } else {
            stop(1);
            start(1);
        }
        until(Placement::isBalanced);
        raft("versions --group a").done();
    }

    private String awaitVersions(String text) {
        return Stream.generate(() -> raft("versions").out())
                .filter(out -> out.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private Run onSingleNode(int version, String command) {
        initialCount = 1;
        RaftSettings settings =
                RaftSettings.of(spec -> spec.cluster("shop").node("n1").members("n1"));
        RaftNode<String, String, String> node = Objects.requireNonNull(RaftServer.of(echoAt(version), settings)
                .transport(RSocketRaftTransport.listening(address(1)))
                .directory(root)
                .start()
                .block(LIMIT));
        try {
            node.submit("any").block(LIMIT);
            return raft(command);
        } finally {
            node.close().block(LIMIT);
        }
    }

    @Test
    void commandVersionOfASingleNodeLimitsTheRollback() {
        assertThat(onSingleNode(1, "versions").done())
                .contains("A rollback to 0.6 is possible", "A rollback to 0.5 is still possible, one release at a time")
                .contains("The application has made no switch");

        assertThat(onSingleNode(2, "versions").done())
                .contains(NEVER + "its command version 2 (group main)", "A rollback of only the library to 0.6 is")
                .doesNotContain("A rollback to");
        assertThat(onSingleNode(2, "versions --json").done())
                .contains(
                        "\"canRollBack\":false,\"canRollBackLibrary\":{\"0.6\":true,\"0.5\":true",
                        "\"canRollBackApplication\":false",
                        "[{\"group\":\"main\",\"type\":\"COMMAND_VERSION\",\"version\":2}]");
    }

    @Test
    void releaseThatScriptsCouldAskAboutStaysInTheAnswer() {
        assertThat(onSingleNode(1, "versions --json").done()).contains("\"0.5\":true", "\"0.4\":true");
    }

    @Test
    void commandVersionOfAnyGroupLimitsTheRollback() {
        deploy(() -> echoAt(3));
        raft("groups create b --kind echo --replicas 1").done();

        assertThat(raft("versions --group b").done()).contains(NEVER + "its command version 3 (group a)");
    }

    @Test
    void versionsOfTheRecipesAndOfServicesBelongToTheLibrary() {
        maxFeatureLevel = 1;
        deploy(RecipeMachine::new);
        assertThat(raft("versions --group a").done())
                .contains("Version 2 is")
                .contains("The application has made no switch");

        maxFeatureLevel = 3;
        deploy(RecipeMachine::new);
        raft("groups create b --kind greeter --replicas 1").done();

        assertThat(awaitVersions("level in use: 3"))
                .contains("A rollback to 0.6 is possible", "A rollback to 0.5 is still possible")
                .contains("A rollback to 0.4 is no longer possible")
                .contains("The application has made no switch");

        maxFeatureLevel = 4;
        deploy(RecipeMachine::new);

        assertThat(awaitVersions("level in use: 4"))
                .contains("A rollback to 0.6 is possible", "A rollback to 0.5 is no longer possible")
                .contains("The application has made no switch");
    }

    @Test
    void serviceCanBeRolledBackUntilItMigrates() {
        deploy(service().build()::machine);
        awaitSchema();

        deploy(service().feature("new").build()::machine);
        assertThat(awaitVersions("revision 2")).contains("The application can be rolled back from revision 2");
        assertThat(raft("versions --json").field("canRollBackApplication")).isEqualTo("true");

        deploy(service()
                .feature("new")
                .migration("all", ROWS, List.of(), (row, tx) -> {})
                .build()::machine);
        assertThat(awaitVersions("revision 3")).contains(NEVER + "revision 3 of its schema (group a)");
    }

    @Test
    void groupThatWasCreatedAfterTheDeployCannotBeRolledBack() {
        deploy(service().build()::machine);
        awaitSchema();
        deploy(service().feature("new").build()::machine);
        awaitVersions("revision 2");

        raft("groups create b --kind app --replicas 1").done();
        raft("table ls rows --group b").done();

        assertThat(raft("versions").done()).contains(NEVER + "the creation of a group (group b)");
        assertThat(raft("versions --json").field("canRollBackApplication")).isEqualTo("false");
    }

    @Test
    void serviceThatMakesAFieldOptionalCannotBeRolledBack() {
        deploy(service().build()::machine);
        awaitSchema();

        deploy(Service.named("app")
                .table(Table.of("rows", String.class, Relaxed.class))
                .build()::machine);

        assertThat(awaitVersions("revision 2")).contains(NEVER + "revision 2 of its schema");
    }

    private void awaitSchema() {
        raft("table ls rows --group a").done();
    }

    @Test
    void switchOfARecordMachineIsFinalAndOutlastsASnapshot() {
        deploy(records().build()::machine);
        awaitSchemaOfRecords();
        deploy(records().feature("new").holdUpgrade(true).build()::machine);
        assertThat(raft("versions").done())
                .contains("h1 runs app with holdUpgrade")
                .doesNotContain(NEVER);

        deploy(records().feature("new").build()::machine);
        awaitVersions(NEVER);
        raft("snapshot --group a").done();
        deploy(records().feature("new").build()::machine);

        assertThat(raft("versions").done()).contains(NEVER + "revision 2 of its schema (group a)");
    }

    @Test
    void recordsThatWereCreatedDuringAHoldCannotBeRolledBack() {
        deploy(records().build()::machine);
        awaitSchemaOfRecords();
        deploy(records().feature("new").holdUpgrade(true).build()::machine);

        raft("groups create b --kind app --replicas 1").done();

        assertThat(awaitVersions(NEVER)).contains(NEVER + "the creation of a group (group b)");
    }

    @Test
    void serviceThatWasCreatedDuringAHoldCannotBeRolledBack() {
        deploy(service().build()::machine);
        awaitSchema();
        deploy(service().feature("new").holdUpgrade(true).build()::machine);
        assertThat(raft("versions").done()).doesNotContain(NEVER);

        raft("groups create b --kind app --replicas 1").done();

        assertThat(awaitVersions(NEVER)).contains(NEVER + "the creation of a group (group b)");
    }

    @Test
    void recordsThatWereCreatedHalfwayThroughADeployCannotBeRolledBack() {
        createHalfwayThrough(
                records().build()::machine, records().feature("new").build()::machine, this::awaitSchemaOfRecords);
    }

    @Test
    void serviceThatWasCreatedHalfwayThroughADeployCannotBeRolledBack() {
        createHalfwayThrough(
                service().build()::machine, service().feature("new").build()::machine, this::awaitSchema);
    }

    /** Only h1 gets the next release. A new group on h1 then forbids the rollback, and one on h2 does not. */
    private void createHalfwayThrough(
            Supplier<StateMachine<?, ?, ?>> former, Supplier<StateMachine<?, ?, ?>> next, Runnable awaitSchema) {
        moreKinds = server -> server.kind("app", group -> former.get());
        bootstrap(3);
        raft("groups create a --kind app --replicas 3").done();
        until(Placement::isBalanced);
        awaitSchema.run();
        deploy(next);
        awaitSchema.run();
        assertThat(raft("versions").done()).doesNotContain(NEVER);

        raft("groups create b --kind app --replicas 1 --prefer h2").done();
        raft("groups create c --kind app --replicas 1 --prefer h1").done();

        assertThat(awaitVersions(NEVER)).contains(NEVER + "the creation of a group (group c)");
    }

    private void awaitSchemaOfRecords() {
        first().group("a", records().build().machine()).read(new Greet()).block(LIMIT);
    }
}
