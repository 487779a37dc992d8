package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ForwardingStateMachine;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Groups change while {@code raft groups backup} or {@code raft groups restore} works on the first one. */
@Timeout(120)
@Tag("slow")
class BackupBesideChangesCommandTest extends HostFixture {

    /** Runs once, in the next snapshot or restore of the first group. */
    private final AtomicReference<Mono<Void>> meanwhile = new AtomicReference<>(Mono.empty());

    @BeforeEach
    void createFirstGroup() {
        moreKinds = server -> server.kind("held", group -> new Held());
        bootstrap(1);
        raft("groups create a --kind held --replicas 1").done();
        write("a", "saved");
    }

    @Test
    void backupLeavesOutDeletedGroupsAndHasTheNewOnes() {
        raft("groups create bank --kind bank --shards 2 --replicas 1").done();
        raft("groups create again --kind echo --replicas 1").done();
        runMeanwhile(
                "groups delete bank --yes",
                "groups delete again --yes",
                "groups create again --kind greeter --shards 2 --replicas 1",
                "groups create new --kind echo --replicas 1");

        Run backup = raft("groups backup DIR/all");

        assertThat(backup.done()).contains("is complete");
        assertThat(backup.err()).contains("bank was deleted").doesNotContain("not saved", "one moment");
        assertThat(root.resolve("all").toFile().list())
                .containsExactlyInAnyOrder(
                        "manifest.json", "a.backup", "again.0of2.backup", "again.1of2.backup", "new.backup");
        raft("verify-backup DIR/all").done();
        raft("groups restore DIR/all again --as copy --directory DIR/h1").done();
        assertThat(raft("call Greet --group copy.1of2").done()).contains("hello");
        assertThat(raft("groups backup DIR/copy copy").done()).contains("is complete");
    }

    @Test
    void restoreGoesOnAfterANameThatWasTakenMeanwhile() {
        raft("groups create b --kind echo --replicas 1").done();
        raft("groups create c --kind echo --replicas 1").done();
        write("c", "saved");
        raft("groups backup DIR/all").done();
        for (String name : new String[] {"a", "b", "c"}) {
            raft("groups delete " + name + " --yes").done();
        }
        runMeanwhile("groups create b --kind echo --replicas 1");

        assertThat(raft("groups restore DIR/all --directory DIR/h1").failed(1))
                .contains("b is not restored, because another group has got its name");

        assertThat(read("c")).isEqualTo("saved");
    }

    private void runMeanwhile(String... lines) {
        meanwhile.set(Flux.just(lines)
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(line -> raft(line).done())
                .then());
    }

    private final class Held extends ForwardingStateMachine<String, String, String> {
        Held() {
            super(new Echo());
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return meanwhile.getAndSet(Mono.empty()).thenMany(super.snapshot());
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return meanwhile.getAndSet(Mono.empty()).then(super.restore(chunks));
        }
    }
}
