package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command line leaves no open session, whatever it has sent commands to. */
@Tag("slow")
class EndedSessionsTest extends HostFixture {

    record Note(String text) implements Command<String> {}

    /** Its commands and queries are single bytes, so it rejects those of the recipes, except for the last command. */
    private static final class Switches extends SimpleStateMachine<Long, Byte, Byte, Long> {

        private static final Codec<Byte> ONE_BYTE = Codec.of(code -> new byte[] {code}, bytes -> {
            if (bytes.remaining() != 1 || bytes.get(bytes.position()) > 4) {
                throw new IllegalArgumentException("There is no such switch");
            }
            return bytes.get();
        });

        private final transient List<Byte> applied;

        Switches(List<Byte> applied) {
            super(0L, Codec.int64(), Codecs.of(ONE_BYTE, ONE_BYTE, Codec.int64()));
            this.applied = applied;
        }

        @Override
        public Long apply(Byte code, ApplyContext<Long> context) {
            applied.add(code);
            return state();
        }

        @Override
        public Long query(Byte code) {
            return state();
        }
    }

    private final List<Byte> switched = new CopyOnWriteArrayList<>();
    private final Service notes = Service.named("notes")
            .shards(2)
            .table(Table.of("notes", String.class, String.class))
            .command(Note.class, (note, tx) -> note.text())
            .shardKey(Note.class, "text")
            .build();

    @BeforeEach
    void create() {
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("notes", notes::machineFor)
                .kind("recipes", group -> new RecipeMachine())
                .kind("switches", group -> new Switches(switched));
        bootstrap(1);
    }

    @Test
    void ofTheCatalogButOnlyAfterAChange() {
        raft("groups create locks --kind recipes --replicas 1").done();
        raft("groups").done();
        stop(1);

        assertThat(raft("log dump DIR/h1 --json").out().lines())
                .filteredOn(entry -> entry.contains("\"COMMAND\"") && entry.contains("\"bytes\":0"))
                .hasSize(1);
    }

    @Test
    void ofTheRecipes() {
        raft("groups create locks --kind recipes --replicas 1").done();
        raft("put users ann secret --group locks").done();
        raft("del users ann --group locks").done();

        until(any -> sessionCount("locks") == 0);
        assertThat(raft("erase --group locks").done()).doesNotContain("stored results");
    }

    @Test
    void ofCallsAndBackups() {
        raft("groups create notes --kind notes --replicas 1 --shards 2").done();
        raft("call Note {\"text\":\"secret\"} --group notes").done();
        raft("groups backup DIR/saved").done();

        until(any -> sessionCount("notes.0of2") + sessionCount("notes.1of2") == 0);
        assertThat(raft("erase --group notes").done()).doesNotContain("stored results");
    }

    @Test
    void butNotOfAnotherStateMachineThatHasRefusedTheRecipes() {
        raft("groups create lamps --kind switches --replicas 1").done();

        raft("put users ann secret --group lamps").failed(1);

        assertThat(switched).isEmpty();
    }

    private int sessionCount(String group) {
        NodeMetrics metrics = first().replica(group)
                .orElseThrow()
                .node()
                .measure(new NodeMetrics.Listener() {})
                .orElseThrow();
        try {
            return metrics.sessionCount();
        } finally {
            metrics.dispose();
        }
    }
}
