package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** The leader knows the others by host names, while they advertise the addresses that they listen on. */
@ExtendWith(Quiet.class)
@Tag("slow")
class MovedMemberTest {
    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");

    private boolean areNamesValid = true;

    @BeforeEach
    void bootstrap() {
        hosts.all().forEach(host -> host.transport(HostNames::new));
        n2.settings(spec -> spec.timing(Duration.ofMillis(100), Duration.ofSeconds(3), Duration.ofSeconds(4)));
        hosts.bootstrap("n1", "n2", "n3");
        assertThat(n1.members().addresses()).containsEntry(n2.id, "host-n2");
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 1_300, 2_000, 2_700})
    void outageIsNoMove(int millis) {
        Members before = n1.members();

        n2.kill();
        hosts.advance(Duration.ofMillis(millis));
        n2.start();
        hosts.advance(Duration.ofSeconds(10));

        assertThat(n1.members().addresses()).isEqualTo(before.addresses());
    }

    @Test
    void addressThatStopsWorkingIsReplaced() {
        areNamesValid = false;

        hosts.advance(Duration.ofSeconds(10));

        assertThat(n1.members().addresses()).containsEntry(n2.id, "sim://n2");
    }

    @Test
    void leaderThatIsAloneNotesItsOwnMove() {
        Hosts others = new Hosts(2);
        others.bootstrap("n1");
        Host alone = others.host("n1").kill();

        others.network.move(alone.id);
        alone.start();
        others.advance(Duration.ofSeconds(5));

        assertThat(alone.members().addresses()).containsEntry(alone.id, others.network.address(alone.id));
    }

    /** After a failure, uses the advertised address for as long as nobody prefers the name. */
    private final class HostNames extends ForwardingTransport {
        private final Set<NodeId> failed = new TreeSet<>();

        HostNames(RaftTransport transport) {
            super(transport);
        }

        @Override
        public boolean carriesMessages() {
            return true;
        }

        @Override
        public String advertisedAddress() {
            return address();
        }

        @Override
        public void prefer(NodeId id, String address) {
            if (address.equals("host-" + id)) {
                failed.remove(id);
            }
        }

        @Override
        String addressOf(RaftPeer peer) {
            return failed.contains(peer.id()) ? peer.address() : "host-" + peer.id();
        }

        @Override
        Mono<PeerReply> call(RaftPeer peer, RaftRequest request) {
            boolean wasMet = n1.isRunning() && n1.node().clusterIdentity().isPresent();
            Mono<PeerReply> call = areNamesValid || failed.contains(peer.id())
                    ? peer.call(request)
                    : Mono.error(new PeerException("Unknown host", false, null));
            return wasMet ? call.doOnError(failure -> failed.add(peer.id())) : call;
        }
    }
}
