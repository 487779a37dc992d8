package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

/** The leader re-adds members that have lost their disks, whatever else goes on. */
@ExtendWith(Quiet.class)
class ReadmissionTest {
    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");
    private final Host n3 = hosts.host("n3");
    private final Host n4 = hosts.host("n4");
    private final Host n5 = hosts.host("n5");

    private boolean reachesOnlySnapshot;

    @BeforeEach
    void readmitEmptyMembers() {
        hosts.all()
                .forEach(host -> host.settings(
                        spec -> spec.readmitEmptyMembers().snapshots(new SnapshotPolicy(20, 1 << 20, 0))));
    }

    @Test
    void memberThatDiesWhileItIsReaddedDoesNotHoldUpTheNextOne() {
        hosts.bootstrap("n1", "n2", "n3", "n4", "n5");
        n4.wipe().start();
        hosts.await(() -> n1.membership().dataOf(n4.id) == 0);
        n4.kill();

        readd(n5);

        n2.kill();
        assertThat(n1.add(1)).as("with the vote of n5").isEqualTo(1);
    }

    @Test
    void changeAndEmptyMemberDoNotWaitForEachOther() {
        hosts.bootstrap("n1", "n2", "n3");
        n2.kill();
        CompletableFuture<Void> change =
                n1.node().admin().changeMembers(Members.of("n1", "n2")).then().toFuture();
        hosts.advance(Duration.ofSeconds(3));
        assertThat(change).isNotDone();

        readd(n2);

        hosts.complete(Mono.fromFuture(change).then());
        assertThat(n1.members()).hasToString("[n1, n2]");
        assertThat(n1.add(1)).isEqualTo(1);
    }

    /** The snapshot names directories that n1 and n2 have lost since. */
    @Test
    void memberWithOnlyASnapshotFollowsALeaderThatWasReaddedAfterIt() {
        hosts.bootstrap("n3", "n1", "n2");
        for (int count = 0; count < 22; count++) {
            n3.add(1);
        }
        readd(n1);
        readd(n2);
        n4.start();
        n3.change(n3.members().with("n4"));
        hosts.lead("n4");
        reachesOnlySnapshot = true;
        n3.wipe().transport(SnapshotOnly::new).start();
        hosts.await(() -> n3.node().status().lastApplied() > 0);
        hosts.lead("n1");
        assertThat(n3.membership().dataOf(n1.id)).isNotEqualTo(n1.membership().dataOf(n1.id));

        reachesOnlySnapshot = false;
        hosts.awaitReady("n1", "n3");

        n2.kill();
        assertThat(n1.add(1)).as("with the vote of n3").isEqualTo(23);
    }

    /** For a while, talks only to n4, and gets nothing that follows a snapshot. */
    private final class SnapshotOnly extends ForwardingTransport {
        private boolean hasSnapshot;

        SnapshotOnly(RaftTransport transport) {
            super(transport);
        }

        @Override
        public boolean carriesMessages() {
            return true;
        }

        @Override
        Mono<PeerReply> call(RaftPeer peer, RaftRequest request) {
            return reachesOnlySnapshot && !peer.id().equals(n4.id) ? Mono.never() : peer.call(request);
        }

        @Override
        Mono<RaftResponse> handle(RequestHandler handler, Sender from, RaftRequest request) {
            hasSnapshot |= request instanceof RaftRequest.InstallSnapshot;
            boolean isLost =
                    !from.node().equals(n4.id) || (hasSnapshot && request instanceof RaftRequest.AppendEntries);
            return reachesOnlySnapshot && isLost ? Mono.never() : handler.handle(from, request);
        }
    }

    private void readd(Host host) {
        host.wipe().start();
        hosts.awaitReady(host.id.value());
    }
}
