package io.github.reactiveraft.api.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The entry that gives a cluster its id. */
class IdentityEntryTest {

    private static final ClusterIdentity CLUSTER = ClusterIdentity.of(ClusterId.of(1, 2));
    private static final Membership MEMBERS = new Membership(new TreeSet<>(List.of(NodeId.of("n1"))));

    @Test
    void isAMembershipEntryAndTheOnlyOneWithAnIdentity() {
        Membership changing = MEMBERS.towards(new Membership(new TreeSet<>(List.of(NodeId.of("n2")))));

        EntryBatch entries = EntryBatch.encode(
                5,
                1,
                0,
                List.of(Proposal.noop(), Proposal.membership(changing, CLUSTER), Proposal.membership(MEMBERS)));

        assertThat(entries.memberships()).isEqualTo(Map.of(6L, changing, 7L, MEMBERS));
        assertThat(entries.clusterIdentities()).isEqualTo(Map.of(6L, CLUSTER));
    }

    @Test
    void commandWithTheSameBytesGivesNoIdentity() {
        Bytes payload = Proposal.membership(MEMBERS, CLUSTER).payload();

        EntryBatch entries = EntryBatch.encode(1, 1, 0, List.of(Proposal.command(payload)));

        assertThat(entries.clusterIdentity(1)).isEmpty();
    }

    @Test
    void payloadOfAnyOtherLengthIsRefused() {
        Bytes payload = Proposal.membership(MEMBERS, CLUSTER).payload();
        byte[] longer = new byte[payload.length() + 1];
        payload.copyTo(longer, 0);

        assertThat(IntStream.rangeClosed(0, longer.length).filter(length -> length != payload.length()))
                .allSatisfy(length -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> MembershipCodec.decode(ByteBuffer.wrap(longer, 0, length))));
    }
}
