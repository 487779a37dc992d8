package io.github.reactiveraft.core.runtime.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Handshake;
import io.github.reactiveraft.core.runtime.internal.log.LogClock;
import io.github.reactiveraft.core.runtime.internal.log.StartPoint;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HandshakeMessageTest {

    private static final LogClock.Reading TIME = new LogClock.Reading(1_000, Long.MAX_VALUE);
    private static final int HAS_CLUSTER = 1;
    private static final int BOUND = 2;
    private static final int HAS_DATA = 4;

    private static HandshakeMessage bound(String address) {
        ClusterIdentity cluster = ClusterIdentity.restored(ClusterId.of(1, 2), ClusterId.of(3, 4));
        Handshake.Listing listing = new Handshake.Listing(7, true, true, -9);
        return new HandshakeMessage(
                new Handshake(cluster, true, true, 200, 1, new TreeSet<>(), listing),
                address,
                TIME,
                new StartPoint.Tenure(3, 500));
    }

    private static HandshakeMessage empty(int memberCount) {
        SortedSet<NodeId> initial = new TreeSet<>();
        for (int i = 0; i < memberCount; i++) {
            initial.add(NodeId.of("n".repeat(61) + (100 + i)));
        }
        Handshake handshake =
                new Handshake(null, false, false, 1, 0, initial, new Handshake.Listing(0, false, true, 0));
        return new HandshakeMessage(handshake, "a".repeat(Member.MAX_ADDRESS_LENGTH), TIME, null);
    }

    private static byte[] bytes(HandshakeMessage message) {
        Bytes encoded = message.encode();
        byte[] bytes = new byte[encoded.length()];
        encoded.copyTo(bytes, 0);
        return bytes;
    }

    @Test
    void isReadAsItWasWritten() {
        assertThat(List.of(bound("a:1"), bound(""), empty(0), empty(Membership.MAX_MEMBERS)))
                .allSatisfy(message ->
                        assertThat(HandshakeMessage.decode(message.encode())).isEqualTo(message));
    }

    @Test
    void addressThatNoMemberCanHaveIsLeftOut() {
        assertThat(List.of("my host:1", "b\u00fccher:1", "a".repeat(600)))
                .allSatisfy(address -> assertThat(
                                HandshakeMessage.decode(bound(address).encode()))
                        .isEqualTo(bound("")));
    }

    @Test
    void bytesOfLaterReleasesAreIgnored() {
        byte[] known = bytes(bound("a:1"));
        byte[] later = Arrays.copyOf(known, known.length + 9);

        assertThat(HandshakeMessage.decode(Bytes.of(later))).isEqualTo(bound("a:1"));
    }

    @Test
    void messageThatIsCutOffIsRefused() {
        for (byte[] whole : List.of(bytes(bound("a:1")), bytes(empty(2)))) {
            for (int length = 0; length < whole.length; length++) {
                Bytes cut = Bytes.of(Arrays.copyOf(whole, length));

                assertThatIllegalArgumentException().isThrownBy(() -> HandshakeMessage.decode(cut));
            }
        }
    }

    @Test
    void boundNodeMustHaveAClusterAndData() {
        byte[] withoutCluster = bytes(empty(1));
        withoutCluster[0] = BOUND | HAS_DATA;
        byte[] withoutData = bytes(bound("a:1"));
        withoutData[0] = BOUND | HAS_CLUSTER;

        assertThatIllegalArgumentException().isThrownBy(() -> HandshakeMessage.decode(Bytes.of(withoutCluster)));
        assertThatIllegalArgumentException().isThrownBy(() -> HandshakeMessage.decode(Bytes.of(withoutData)));
    }

    @Test
    void damagedMessageIsReadOrRefusedAsMalformed() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            byte[] bytes = bytes(round % 2 == 0 ? bound("a:1") : empty(2));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

            Throwable failure = catchThrowable(
                    () -> HandshakeMessage.decode(Bytes.of(bytes)).encode());

            assertThat(failure).matches(thrown -> thrown == null || thrown instanceof IllegalArgumentException);
        }
    }
}
