package io.github.reactiveraft.examples.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Real nodes, with files and TCP. */
@Tag("slow")
class SqlNodesTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Sql ALL = Sql.of("SELECT * FROM notes ORDER BY id");

    private final List<RaftNode<List<Sql>, Sql, SqlResult>> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        new Nodes<>(nodes).close().block(LIMIT);
        nodes.clear();
    }

    @Test
    void rowsSurviveARestartAndARestore(@TempDir Path root) {
        Member member = Member.onLoopback("sql", 1, 18_350, root).get(0);
        SqlResult rows = fill(start(member, member.data()));
        closeNodes();

        RaftNode<List<Sql>, Sql, SqlResult> restarted = start(member, member.data());
        expect(restarted.read(ALL), rows);

        Backup backup =
                await(Backups.save(restarted.admin().takeBackup(), root.resolve("backup"), BackupProgress.NONE));
        expect(SqlApp.answer(restarted, "DELETE FROM notes"), "Done[changeCount=2, rows=[]]");
        closeNodes();
        Backups.restore(backup, member.id(), Members.of("n1"), root.resolve("restored"), BackupProgress.NONE);

        expect(start(member, root.resolve("restored")).read(ALL), rows);
    }

    @Test
    @Tag("sweep")
    void memberThatLostItsDiskGetsTheDatabase(@TempDir Path root) {
        List<Member> members = Member.onLoopback("sql", 3, 18_350, root);
        members.forEach(member -> start(member, member.data()));
        SqlResult rows = fill(nodes.get(0));
        // These commands push the first ones out of the log.
        Sql large = Sql.of("SELECT length(?)", "x".repeat(50_000));
        await(nodes.get(0).submitAll(Mono.just(List.of(large)).repeat(5)).last());
        for (RaftNode<List<Sql>, Sql, SqlResult> node : nodes) {
            expect(node.read(ALL), rows);
            await(node.admin().takeSnapshot(node.id()));
        }
        long index = nodes.get(2).status().lastApplied();
        nodes.remove(2).close().block(LIMIT);

        RaftNode<List<Sql>, Sql, SqlResult> empty = start(members.get(2), root.resolve("empty"));
        await(empty.statuses().filter(status -> status.lastApplied() >= index).next());

        expect(empty.read(ALL, ReadMode.local(ReadToken.at(index))), rows);
        assertThat(root.resolve("empty")).isDirectoryRecursivelyContaining("glob:**/content-*.data");
    }

    /** Leaves one row in a snapshot, and one in the log after it. */
    private static SqlResult fill(RaftNode<List<Sql>, Sql, SqlResult> client) {
        // snippet: use
        Mono<SqlResult> result = client.submit(List.of(
                Sql.of("CREATE TABLE notes (id INTEGER PRIMARY KEY, text, at DEFAULT CURRENT_TIMESTAMP)"),
                Sql.of("INSERT INTO notes (text) VALUES (?) RETURNING id", "hello")));
        // end
        expect(result, new SqlResult.Done(1, List.of(List.of(1L))));
        await(client.admin().takeSnapshot());
        expect(
                client.submit(List.of(Sql.of("INSERT INTO notes (text) VALUES (random())"))),
                new SqlResult.Done(1, List.of()));
        expect(SqlApp.answer(client, "select id from notes"), "Done[changeCount=0, rows=[[1], [2]]]");
        return await(client.read(ALL));
    }

    private RaftNode<List<Sql>, Sql, SqlResult> start(Member member, Path data) {
        String members = member.peers().addresses().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining(","));
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster",
                "sql",
                "node",
                member.id().value(),
                "members",
                members,
                "listen",
                member.listen().toString(),
                "directory",
                data.toString(),
                "snapshot-trailing-entries",
                "0",
                "segment-bytes",
                "65536",
                "readmit-empty-members",
                "true"));
        RaftNode<List<Sql>, Sql, SqlResult> node = await(config.server(new SqlStateMachine(), config.transport())
                .warmUp(false)
                .start());
        nodes.add(node);
        return node;
    }

    private static <T> void expect(Mono<T> actual, T expected) {
        StepVerifier.create(actual).expectNext(expected).expectComplete().verify(LIMIT);
    }

    private static <T> T await(Mono<T> result) {
        return result.blockOptional(LIMIT).orElseThrow();
    }
}
