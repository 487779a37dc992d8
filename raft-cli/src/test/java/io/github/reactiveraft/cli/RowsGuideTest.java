package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.ServiceMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Flux;

/** Runs the commands of docs/operate/rows.md, and the paused restores of the manual, on real sockets. */
@Timeout(120)
@Tag("slow")
class RowsGuideTest extends HostFixture {

    private static final Pattern BLOCK = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL);

    @BeforeEach
    void create() {
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("shop", Shop.SERVICE::machineFor);
        bootstrap(1);
        raft("groups create shop --kind shop --shards 2 --replicas 1").done();
    }

    private static String page(String name) throws IOException {
        return Files.readString(Path.of("../docs/operate", name));
    }

    @Test
    void commandsPrintWhatThePageShows() throws IOException {
        List<String> steps = BLOCK.matcher(page("rows.md"))
                .results()
                .flatMap(block ->
                        Stream.of(block.group(1).split("(?m)^\\$ ", -1)).skip(1))
                .toList();

        assertThat(steps).hasSizeGreaterThan(10);
        for (String step : steps) {
            String command = step.substring(0, step.indexOf('\n'));
            String shown = step.substring(step.indexOf('\n') + 1);
            assertThat(output(command, shown).replace("\r\n", "\n"))
                    .as(command)
                    .matches("(?s)" + Pattern.quote(shown).replace("…", "\\E.*\\Q"));
        }
    }

    /** A file that no command has written is the reader's own. */
    private String output(String command, String shown) throws IOException {
        if (command.startsWith("cat ")) {
            Path file = root.resolve(command.substring("cat ".length()));
            return Files.readString(Files.exists(file) ? file : Files.writeString(file, shown))
                    .replace("\uFEFF", "");
        }
        Run run = raft(command.substring("raft ".length())
                .replace("'", "")
                .replaceAll(" (\\w+\\.(csv|jsonl)|monday)\\b", " DIR/$1"));
        run.failed(shown.contains(" bad") ? 1 : 0);
        return run.out();
    }

    private void remind() {
        raft("call Remind {\"id\":\"o1\",\"millis\":1} --group shop").done();
        raft("call Remind {\"id\":\"o2\",\"millis\":86400000} --group shop").done();
    }

    @Test
    void pausedCopyIsReportedAndDeliversNothingUntilItIsResumed() {
        remind();
        raft("groups create other --kind echo --replicas 1").done();
        raft("groups backup DIR/all").done();

        assertThat(raft("groups restore DIR/all other --as x --directory DIR/h1 --paused")
                        .failed(2))
                .contains("Only a service can start paused");
        assertThat(raft("groups restore DIR/all shop --as loud --directory DIR/h1")
                        .err())
                .contains("runs again (timers: 1, events for mailer: 1)", "--paused");
        assertThat(raft("groups restore DIR/all shop --as copy --directory DIR/h1 --paused")
                        .err())
                .contains("copy starts paused");
        stop(1);
        start(1);
        var claims = Flux.range(0, 2)
                .concatMap(shard -> first().group("copy." + shard + "of2", ServiceMessage.codecs())
                        .submit(ServiceMessage.of("{\"raft-claim\":{\"consumer\":\"mailer\"}}")))
                .map(ServiceMessage::json)
                .collectList();
        raft("service --group copy --timeout 60s").done();
        // Until then, the status would rightly name the replicas that catch up after the restart.
        first().admin().awaitBalance().blockLast(LIMIT);

        assertThat(claims.block(LIMIT)).containsOnly("{\"result\":null}");
        assertThat(raft("status").err())
                .contains("copy.0of2 was restored paused")
                .doesNotContain("loud");
        assertThat(raft("service --resume --group copy").done()).doesNotContain("paused");
        assertThat(claims.block(LIMIT)).anyMatch(answer -> answer.contains("o1"));
    }

    @Test
    void rehearsalOfThePageStartsPaused() throws IOException {
        remind();
        String shard = "shop." + Shop.SERVICE.shardOf("o2") + "of2";
        raft("backup DIR/monday.backup --group " + shard).done();
        String command = page("backups.md")
                .lines()
                .filter(line -> line.startsWith("raft restore") && line.contains("rehearsal"))
                .findFirst()
                .orElseThrow();

        Run restore = raft(command.substring("raft ".length())
                .replace("monday", "DIR/monday")
                .replace("/tmp/", "DIR/"));

        restore.done();
        assertThat(restore.err()).contains("starts paused", "timers: 1");
    }
}
