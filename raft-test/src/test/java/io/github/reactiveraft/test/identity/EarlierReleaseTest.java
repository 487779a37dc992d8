package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Mono;

/** Members of release 0.1, and transports and storages that users wrote for it. */
@ExtendWith(Quiet.class)
class EarlierReleaseTest {
    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");

    private int unknownCount;

    private static boolean isUnknownToLegacy(RaftRequest request) {
        return request instanceof RaftRequest.Introduce
                || (request instanceof RaftRequest.Forward forward
                        && forward.kind().name().contains("MEMBERS"))
                || (request instanceof RaftRequest.AppendEntries append
                        && append.entries().entries().stream()
                                .anyMatch(entry -> entry.proposal().type() == EntryType.MEMBERSHIP));
    }

    @Test
    void removalThatAMemberCouldNotAcknowledgeIsRefusedAndChangesNothing() {
        n2.transport(transport -> new ForwardingTransport(transport) {
            @Override
            Mono<RaftResponse> handle(RequestHandler handler, Sender from, RaftRequest request) {
                return isUnknownToLegacy(request)
                        ? Mono.just(new Refused(Refused.Reason.MALFORMED, "Unknown type"))
                        : handler.handle(from, request);
            }
        });
        hosts.bootstrap("n1", "n2");

        assertThatThrownBy(() -> n1.change(Members.of("n1")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContainingAll("n2", "upgrade it first");

        assertThat(n1.add(1)).isEqualTo(1);
        assertThat(n1.membership()).matches(Membership::isPlain);
    }

    @Test
    void transportThatThrowsAtNewRequestsIsNotAskedForEverAndBlamesNobody() {
        hosts.all()
                .forEach(host -> host.transport(transport -> new ForwardingTransport(transport) {
                    @Override
                    Mono<PeerReply> call(RaftPeer peer, RaftRequest request) {
                        if (isUnknownToLegacy(request)) {
                            unknownCount++;
                            throw new IllegalArgumentException("No encoding for " + request);
                        }
                        return peer.call(request);
                    }
                }));
        hosts.bootstrap("n1", "n2", "n3");
        // Simulated wall clocks are wrong on purpose.
        hosts.forbid(
                EnumSet.complementOf(EnumSet.of(Cause.HEALTHY, Cause.CLOCK)).toArray(Cause[]::new));
        hosts.advance(Duration.ofSeconds(10));

        unknownCount = 0;
        hosts.advance(Duration.ofSeconds(10));

        assertThat(unknownCount).isZero();
        assertThat(n2.add(1)).isEqualTo(1);
    }

    @Test
    void membersSurviveAStorageThatReportsOnlyTheVoters() {
        Members before = addLearnerAndTakeSnapshot(new VotersOnly(true));

        n1.stop().start();

        assertThat(n1.members()).isEqualTo(before);
    }

    @Test
    void storageThatHasKeptOnlyTheVotersIsRefusedAtTheStart() {
        addLearnerAndTakeSnapshot(new VotersOnly(false));

        n1.stop();

        assertThatThrownBy(n1::start).hasMessageContaining("has kept only the names of the voters");
    }

    @Test
    void storageThatKeepsOnlyTheVotersServesMembersThatNeverChange() {
        n1.storage(new VotersOnly(false)).settings(spec -> spec.snapshots(new SnapshotPolicy(10, 1 << 20, 0)));
        hosts.bootstrap("n1", "n2", "n3");
        takeSnapshot();

        n1.stop().start();
        hosts.awaitReady("n1");

        assertThat(n1.sum()).isEqualTo(30);
        assertThat(hosts.running())
                .allMatch(host -> host.node().clusterIdentity().isEmpty());
    }

    private Members addLearnerAndTakeSnapshot(LogStorage storage) {
        n1.storage(storage).settings(spec -> spec.snapshots(new SnapshotPolicy(10, 1 << 20, 0)));
        hosts.bootstrap("n1");
        n2.start();
        n1.change(n1.members().withLearner("n2").at("n2", "sim://n2"));
        takeSnapshot();
        return n1.members();
    }

    private void takeSnapshot() {
        for (int count = 0; count < 30; count++) {
            n1.add(1);
        }
        hosts.advance(Duration.ofSeconds(1));
    }
}
