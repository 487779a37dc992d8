package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

/** A node refuses the data of another kind of state machine, and the right kind still finds all of it. */
@Tag("slow")
class WrongKindTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);

    record Add() implements Command<Long> {}

    private static final RecordMachine RECORDS = RecordMachine.of(Long.class, 0L)
            .command(Add.class, (add, context) -> {
                context.update(context.state() + 1);
                return context.state();
            })
            .build();

    private static final Service SERVICE = Service.named("c")
            .table(TOTALS)
            .command(Add.class, (add, tx) -> {
                long total = tx.get(TOTALS, "all").orElse(0L) + 1;
                tx.put(TOTALS, "all", total);
                return total;
            })
            .build();

    enum Kind {
        RECORDS,
        SERVICE,
        RECIPES,
        OWN_JSON
    }

    private static final class OwnJson extends SimpleStateMachine<Long, String, String, Long> {

        OwnJson() {
            super(0L, Codec.int64(), Codecs.of(Codec.utf8(), Codec.utf8(), Codec.int64()));
        }

        @Override
        public Long apply(String command, ApplyContext<Long> context) {
            return update(state() + 1);
        }

        @Override
        public Long query(String query) {
            return state();
        }
    }

    private Path directory;
    private @Nullable RaftNode<?, ?, ?> running;

    WrongKindTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @CsvSource({
        "RECORDS, SERVICE",
        "RECORDS, RECIPES",
        "SERVICE, RECORDS",
        "SERVICE, RECIPES",
        "RECIPES, RECORDS",
        "RECIPES, SERVICE",
        "OWN_JSON, SERVICE"
    })
    void logAndSnapshotAreRefused(Kind right, Kind wrong) {
        assertThat(add(right)).isEqualTo(1);

        assertThatThrownBy(() -> add(wrong)).isInstanceOf(RaftException.class);
        assertHasFailed();
        assertThat(add(right)).isEqualTo(2);

        Objects.requireNonNull(running).admin().takeSnapshot().block(LIMIT);
        assertThatThrownBy(() -> add(wrong)).isInstanceOf(RaftException.class);
        assertHasFailed();
        assertThat(add(right)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "RECORDS, SERVICE",
        "RECORDS, RECIPES",
        "SERVICE, RECORDS",
        "SERVICE, RECIPES",
        "RECIPES, RECORDS",
        "RECIPES, SERVICE"
    })
    void restoredBackupIsRefused(Kind right, Kind wrong, @TempDir Path saved) {
        add(right);
        Backup backup = Objects.requireNonNull(Backups.save(
                        Objects.requireNonNull(running).admin().takeBackup(),
                        saved.resolve("backup"),
                        BackupProgress.NONE)
                .block(LIMIT));
        directory = saved.resolve("restored");
        Backups.restore(backup, NodeId.of("n1"), Members.of("n1"), directory, BackupProgress.NONE);

        assertThatThrownBy(() -> add(wrong)).isInstanceOf(RaftException.class);
        assertHasFailed();

        assertThat(add(right)).isEqualTo(2);
        stop();
    }

    @Test
    void serviceThatAnEarlierReleaseHasLetTakeOverKeepsItsData() {
        add(Kind.RECORDS);
        StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> service = SERVICE.machine();
        LeaderExecution own = service.leaderExecution().orElseThrow();
        LeaderExecution unchecked = (LeaderExecution) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {LeaderExecution.class},
                (proxy, method, arguments) -> method.invoke(own, arguments));
        ServiceClient former = ServiceClient.of(start(new ForwardingStateMachine<>(service) {
            @Override
            public Optional<LeaderExecution> leaderExecution() {
                return Optional.of(unchecked);
            }
        }));
        assertThat(former.submit(new Add()).block(LIMIT)).isEqualTo(1);

        assertThat(add(Kind.SERVICE)).isEqualTo(2);
    }

    private void assertHasFailed() {
        assertThatThrownBy(() -> Objects.requireNonNull(running).terminated().block(LIMIT))
                .isInstanceOf(RaftException.Fatal.class);
    }

    /** Starts the node with this kind, and submits a command at once. */
    private @Nullable Long add(Kind kind) {
        Mono<Long> total = switch (kind) {
            case RECORDS -> RecordClient.of(start(RECORDS.machine())).submit(new Add());
            case SERVICE -> ServiceClient.of(start(SERVICE.machine())).submit(new Add());
            case RECIPES ->
                Recipes.over(start(new RecipeMachine())).counter("all").add(1);
            case OWN_JSON -> start(new OwnJson()).submit("{\"delta\":1}");
        };
        return total.block(LIMIT);
    }

    private <C, Q, R> RaftNode<C, Q, R> start(StateMachine<C, Q, R> machine) {
        stop();
        RaftNode<C, Q, R> node = Objects.requireNonNull(RaftServer.of(
                        machine,
                        RaftSettings.of(spec -> spec.cluster("c").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening("127.0.0.1:0"))
                .storage(RaftStorage.in(directory)
                        .with(new StorageSettings(4_096))
                        .log())
                .warmUp(false)
                .start()
                .block(LIMIT));
        running = node;
        return node;
    }

    @AfterEach
    void stop() {
        if (running != null) {
            running.close().block(LIMIT);
        }
    }
}
