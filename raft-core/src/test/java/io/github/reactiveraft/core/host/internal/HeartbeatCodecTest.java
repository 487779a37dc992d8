package io.github.reactiveraft.core.host.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.host.internal.plan.HeapReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport.Fault;
import io.github.reactiveraft.core.host.internal.plan.LeaderPlanner;
import io.github.reactiveraft.core.host.internal.replica.IdleBeat;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HeartbeatCodecTest {
    @Test
    void idleGroupTakesAFewBytes() {
        List<IdleBeat> beats = LongStream.range(0, 1_000)
                .mapToObj(i -> new IdleBeat(Long.MIN_VALUE + 3 * i, 9, 1_000_000))
                .toList();
        HeartbeatCodec.Request request = new HeartbeatCodec.Request(
                ClusterId.of(-1, 1),
                5,
                beats,
                List.of(new LeaderPlanner.Transfer(7, 2, NodeId.of("a"), NodeId.of("b"))));

        Bytes bytes = HeartbeatCodec.encode(request);

        assertThat(bytes.length()).isLessThan(5_100);
        assertThat(HeartbeatCodec.request(bytes)).isEqualTo(request);
    }

    @Test
    void replyThatIsCutOffIsRefused() {
        HostReport report = new HostReport(
                3,
                true,
                false,
                new TreeMap<>(Map.of(-4L, new HostReport.Replica(2, HostReport.State.READY, uncoded("Grüße")))),
                uncoded("why"));
        HeartbeatCodec.Reply reply =
                new HeartbeatCodec.Reply(List.of(IdleBeat.Answer.values()), 8, report, HeapReport.NONE, 0);
        Bytes bytes = HeartbeatCodec.encode(reply);

        assertThat(HeartbeatCodec.reply(bytes)).isEqualTo(reply);
        IntStream.range(0, bytes.length())
                .forEach(length -> assertThatThrownBy(() -> HeartbeatCodec.reply(bytes.slice(0, length)))
                        .isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void requestKeepsItsBytes() {
        HeartbeatCodec.Request request = new HeartbeatCodec.Request(
                ClusterId.of(1, 2),
                3,
                List.of(new IdleBeat(10, 4, 300), new IdleBeat(12, 5, 6)),
                List.of(new LeaderPlanner.Transfer(11, 7, NodeId.of("a"), NodeId.of("b"))));
        Bytes golden = hex("01 02 03", "02 0a04ac02 020506", "01 ffffffffffffffffff01 07 0161 0162");

        assertThat(HeartbeatCodec.TYPE).isEqualTo(72);
        assertThat(HeartbeatCodec.encode(request)).isEqualTo(golden);
        assertThat(HeartbeatCodec.request(golden)).isEqualTo(request);
    }

    @Test
    void replyKeepsItsBytes() {
        Map<Long, HostReport.Replica> replicas = Map.of(
                10L, new HostReport.Replica(0, HostReport.State.STOPPED, uncoded("ü")),
                11L, new HostReport.Replica(0, HostReport.State.RUNNING, uncoded("")),
                12L, new HostReport.Replica(7, HostReport.State.READY, uncoded("")),
                14L, new HostReport.Replica(0, HostReport.State.EMPTY, uncoded("")));
        HeartbeatCodec.Reply reply = new HeartbeatCodec.Reply(
                List.of(IdleBeat.Answer.SAME, IdleBeat.Answer.DIFFERENT, IdleBeat.Answer.ABSENT),
                8,
                new HostReport(9, true, false, new TreeMap<>(replicas), uncoded("why")),
                HeapReport.NONE,
                0);
        Bytes golden = hex("03 000102 08 01", "09 01 00", "04 0a000002c3bc 01000100 01070200 02000300", "03776879");

        assertThat(HeartbeatCodec.encode(reply)).isEqualTo(golden);
        assertThat(HeartbeatCodec.reply(golden)).isEqualTo(reply);
    }

    @Test
    void replyWithoutReportKeepsItsBytesAndMayGrow() {
        HeartbeatCodec.Reply reply = new HeartbeatCodec.Reply(List.of(), 8, null, HeapReport.NONE, 0);

        assertThat(HeartbeatCodec.encode(reply)).isEqualTo(hex("00 08 00"));
        assertThat(HeartbeatCodec.reply(hex("00 08 00", "ff"))).isEqualTo(reply);
    }

    @Test
    void featureLevelAndHeapFollowTheReport() {
        HeapReport heap = new HeapReport(
                100,
                5,
                new TreeMap<>(
                        Map.of(10L, new HeapReport.State(7, false, true), 12L, new HeapReport.State(9, true, false))));
        HeartbeatCodec.Reply reply = new HeartbeatCodec.Reply(List.of(), 8, HostReport.NONE, heap, 3);
        Bytes golden = hex("00 08 01", "00 00 00 00 00", "03", "64 05", "02 0a0702 020901");

        assertThat(HeartbeatCodec.encode(reply)).isEqualTo(golden);
        assertThat(HeartbeatCodec.reply(golden)).isEqualTo(reply);
    }

    @Test
    void codesComeLastSoThatOlderHostsIgnoreThem() {
        Map<Long, HostReport.Replica> replicas = Map.of(
                1L, new HostReport.Replica(0, HostReport.State.READY, Optional.empty()),
                2L, new HostReport.Replica(0, HostReport.State.STOPPED, Fault.of(ProblemCode.TLS, "a")));
        HostReport report = new HostReport(9, true, true, new TreeMap<>(replicas), Fault.of(ProblemCode.CLOCK, "b"));
        HeartbeatCodec.Reply reply = new HeartbeatCodec.Reply(List.of(), 8, report, HeapReport.NONE, 4);
        String withoutCodes = "00 08 01 09 01 01 02 01000200 0100000161 0162 04";
        Bytes golden = hex(withoutCodes, "00 00 00", "03544c53 05434c4f434b");

        assertThat(HeartbeatCodec.encode(reply)).isEqualTo(golden);
        assertThat(HeartbeatCodec.reply(golden)).isEqualTo(reply);
        assertThat(HeartbeatCodec.reply(hex(withoutCodes)).report()).returns(uncoded("b"), HostReport::problem);
    }

    private static Optional<Fault> uncoded(String text) {
        return Fault.of(ProblemCode.OTHER, text);
    }

    private static Bytes hex(String... parts) {
        return Bytes.of(HexFormat.of().parseHex(String.join("", parts).replace(" ", "")));
    }
}
