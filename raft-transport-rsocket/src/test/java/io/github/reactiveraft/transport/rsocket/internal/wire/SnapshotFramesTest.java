package io.github.reactiveraft.transport.rsocket.internal.wire;

import static io.github.reactiveraft.transport.rsocket.internal.wire.Frames.assertMalformed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Founding;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.Introduce;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.transport.rsocket.Peers;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

public final class SnapshotFramesTest {

    private static final LocalNode N1 = Peers.node("n1");
    private static final RequestHeader HEADER = RequestHeader.of(Peers.node("n2"), NodeId.of("n1"));
    private static final EntryId LAST = new EntryId(4, 17);

    /** Offset of the body. */
    private static final int BODY_AT = HEADER.bytes().length;

    /** Offset in an announcement whose leader has a name of two characters. */
    private static final int LAST_INCLUDED_AT = BODY_AT + Long.BYTES + 3;

    private static final int BYTE_COUNT_AT = LAST_INCLUDED_AT + 3 * Long.BYTES;
    private static final int VOTER_COUNT_AT = BYTE_COUNT_AT + Long.BYTES;

    /** An announcement with voters whose names are equally long. */
    public static InstallSnapshot announced(int voterCount, int nameLength) {
        TreeSet<NodeId> voters = IntStream.range(0, voterCount)
                .mapToObj(i -> NodeId.of("v".repeat(nameLength - 2) + (10 + i)))
                .collect(Collectors.toCollection(TreeSet::new));
        return new InstallSnapshot(5, NodeId.of("n2"), new SnapshotMeta(LAST, 1_000, new Membership(voters)), 70_000);
    }

    @Test
    void announcementOfAnOlderTermThanItsSnapshotIsMalformed() {
        byte[] frame = Frames.bytes(HEADER, announced(3, 2));

        assertMalformed(with(frame, BODY_AT, 3), "In term 3 no 70000 bytes can be a snapshot up to 4/17");
    }

    @Test
    void announcementWithoutASnapshotIsMalformed() {
        byte[] frame = Frames.bytes(HEADER, announced(3, 2));
        byte[] none = frame.clone();
        Arrays.fill(none, LAST_INCLUDED_AT, LAST_INCLUDED_AT + 2 * Long.BYTES, (byte) 0);
        byte[] empty = frame.clone();
        Arrays.fill(empty, BYTE_COUNT_AT, VOTER_COUNT_AT, (byte) 0);

        assertMalformed(Frames.resealed(none), "No snapshot can end with 0/0");
        assertMalformed(Frames.resealed(empty), "no 0 bytes can be a snapshot");
        assertMalformed(with(frame, LAST_INCLUDED_AT, 0), "last included entry: No entry can have term 0");
        assertMalformed(with(frame, BYTE_COUNT_AT - 1, 0x80), "timestamp is negative");
        assertMalformed(with(frame, VOTER_COUNT_AT - 1, 0x80), "byteCount is negative");
    }

    @Test
    void announcementHasAtMostAsManyVotersAsACluster() {
        int most = SnapshotCodec.MAX_VOTER_COUNT;
        byte[] fitting = Frames.bytes(HEADER, announced(most, 64));
        byte[] one = Frames.bytes(HEADER, announced(most + 1, 64));

        assertThat(Frames.request(fitting).request()).isEqualTo(announced(most, 64));
        assertMalformed(one, "32 voters, at most 31");
        assertMalformed(with(fitting, VOTER_COUNT_AT, 0), "length of the members is ");
        assertMalformed(with(fitting, VOTER_COUNT_AT, most - 1), "65 bytes too many");
        assertMalformed(with(Frames.bytes(HEADER, announced(3, 2)), VOTER_COUNT_AT, 4), "Ends within voter");
    }

    @Test
    void votersOutOfOrderOrTwiceAreMalformed() {
        byte[] frame = Frames.bytes(HEADER, announced(2, 2));
        int endOfFirst = VOTER_COUNT_AT + 3;
        assertThat(frame[endOfFirst]).isEqualTo((byte) '0');

        assertMalformed(with(frame, endOfFirst, '1'), "voters are not in ascending order");
        assertMalformed(with(frame, endOfFirst, '2'), "voters are not in ascending order");
        assertMalformed(with(frame, endOfFirst, '/'), "voter is not a valid node id");
    }

    @Test
    void changedMembersHaveOneEncoding() {
        NodeId n2 = NodeId.of("n2");
        NodeId n4 = NodeId.of("n4");
        Membership members = new Membership(
                new TreeSet<>(List.of(n4)), new TreeMap<>(Map.of(n4, new Member("host:1", 7), n2, Member.UNKNOWN)));
        InstallSnapshot announced = new InstallSnapshot(5, n2, new SnapshotMeta(LAST, 0, members), 70_000);
        byte[] frame = Frames.bytes(HEADER, announced);
        int lengthAt = VOTER_COUNT_AT + 1;
        int membersAt = lengthAt + Integer.BYTES;

        assertThat(Frames.request(frame).request()).isEqualTo(announced);
        assertMalformed(with(frame, lengthAt, frame[lengthAt] + 1), "Ends within members");
        assertMalformed(with(frame, lengthAt, frame[lengthAt] - 1), "members are not valid");
        assertMalformed(with(frame, lengthAt + 3, 1), "length of the members is ");
        assertMalformed(with(frame, membersAt, 3), "members are not valid");
        // A flag without a meaning, on the first member.
        assertMalformed(with(frame, membersAt + 4, 0x80), "members are encoded in another way");
    }

    @Test
    void namesOfVotersHaveOneEncoding() {
        byte[] plain = Frames.bytes(HEADER, announced(1, 2));
        byte[] members = new byte
                [MembershipCodec.encode(announced(1, 2).snapshot().membership()).length()];
        MembershipCodec.encode(announced(1, 2).snapshot().membership()).copyTo(members, 0);
        byte[] frame = Arrays.copyOf(plain, VOTER_COUNT_AT + 5 + members.length);
        Arrays.fill(frame, VOTER_COUNT_AT, frame.length, (byte) 0);
        frame[VOTER_COUNT_AT + 1] = (byte) members.length;
        System.arraycopy(members, 0, frame, VOTER_COUNT_AT + 5, members.length);

        assertMalformed(Frames.resealed(frame), "members are encoded in another way");
    }

    @Test
    void foundingMayHaveNoMembersButASnapshotMayNot() {
        Introduce joining = new Introduce(new Founding(Membership.NONE, 0, false), "n2:7000");
        InstallSnapshot announced =
                new InstallSnapshot(5, N1.self().node(), new SnapshotMeta(LAST, 0, Membership.NONE), 1);

        assertThat(Frames.request(Frames.bytes(HEADER, joining)).request()).isEqualTo(joining);
        assertMalformed(Frames.bytes(HEADER, announced), "A snapshot has no members");
    }

    @Test
    void fetchBeyondEveryLimitIsMalformed() {
        FetchSnapshot most = new FetchSnapshot(LAST, 0, SnapshotCodec.MAX_CHUNK_BYTES);
        byte[] fitting = Frames.bytes(HEADER, most);
        byte[] longer = Frames.bytes(HEADER, new FetchSnapshot(LAST, 0, SnapshotCodec.MAX_CHUNK_BYTES + 1));
        int maxBytesAt = fitting.length - Integer.BYTES;
        byte[] none = fitting.clone();
        Arrays.fill(none, maxBytesAt, fitting.length, (byte) 0);

        assertThat(Frames.request(fitting).request()).isEqualTo(most);
        assertMalformed(longer, "maxBytes is 16777217, at most 16777216");
        assertMalformed(with(fitting, fitting.length - 1, 0x81), "maxBytes is 2164260864, at most 16777216");
        assertMalformed(Frames.resealed(none), "No chunk of 0 bytes");
        assertMalformed(with(fitting, maxBytesAt - 1, 0x80), "offset is negative");
    }

    @Test
    void fetchOfNoSnapshotIsMalformed() {
        byte[] frame = Frames.bytes(HEADER, new FetchSnapshot(LAST, 0, 1));
        Arrays.fill(frame, BODY_AT, BODY_AT + 2 * Long.BYTES, (byte) 0);

        assertMalformed(Frames.resealed(frame), "of snapshot 0/0");
    }

    @Test
    void chunkBeyondEveryLimitIsMalformed() {
        SnapshotPiece fitting = new SnapshotPiece(LAST, 9, Bytes.of(new byte[SnapshotCodec.MAX_CHUNK_BYTES]));
        byte[] longer = Frames.bytes(
                N1.self(), new SnapshotPiece(LAST, 9, Bytes.of(new byte[SnapshotCodec.MAX_CHUNK_BYTES + 1])));

        assertThat(Frames.response(Frames.bytes(N1.self(), fitting)).response()).isEqualTo(fitting);
        assertMalformed(() -> Frames.response(longer), "chunk of 16777217 bytes, at most 16777216");
    }

    @Test
    void flippedBitInAChunkIsMalformed() {
        byte[] frame = Frames.bytes(N1.self(), new SnapshotPiece(LAST, 9, Bytes.of(new byte[100])));
        frame[frame.length - 1] ^= 4;

        assertMalformed(() -> Frames.response(frame), "Frame checksum does not match");
    }

    @Test
    void answersThatEndEarlyAreMalformed() {
        byte[] wanted = Frames.bytes(N1.self(), new SnapshotWanted(5));
        byte[] chunk = Frames.bytes(N1.self(), new SnapshotPiece(LAST, 9, Bytes.empty()));

        assertMalformed(() -> Frames.response(shorter(wanted)), "Ends within term");
        assertMalformed(() -> Frames.response(shorter(chunk)), "Ends within offset");
        assertMalformed(() -> Frames.response(with(chunk, chunk.length - 1, 0x80)), "offset is negative");
    }

    @Test
    void longestAnnouncementAndChunkStayWithinTheFrameLimit() {
        String longest = "x".repeat(WireFormat.NAME_BYTES);
        LocalNode local =
                new LocalNode(longest, longest, new Sender(NodeId.of("n".repeat(64)), Incarnation.of(1)), 1, 1);
        InstallSnapshot most = announced(SnapshotCodec.MAX_VOTER_COUNT, 64);
        InstallSnapshot announced =
                new InstallSnapshot(most.term(), local.self().node(), most.snapshot(), most.byteCount());
        byte[] request = Frames.bytes(RequestHeader.of(local, NodeId.of("m".repeat(64))), announced);
        byte[] response = Frames.bytes(local.self(), new SnapshotPiece(LAST, 9, Bytes.of(new byte[1])));

        assertThat(request.length + 12).isLessThanOrEqualTo(WireFormat.PAYLOAD_BYTES);
        assertThat(response.length + 12).isLessThanOrEqualTo(WireFormat.PAYLOAD_BYTES);
    }

    private static byte[] shorter(byte[] frame) {
        return Frames.resealed(Arrays.copyOf(frame, frame.length - 1));
    }

    private static byte[] with(byte[] frame, int at, int value) {
        byte[] changed = frame.clone();
        changed[at] = (byte) value;
        return Frames.resealed(changed);
    }
}
