package io.github.reactiveraft.core.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.core.internal.host.plan.HostReport;
import io.github.reactiveraft.core.internal.host.plan.LeaderPlanner;
import io.github.reactiveraft.core.internal.host.replica.IdleBeat;
import java.util.List;
import java.util.Map;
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
                new TreeMap<>(Map.of(-4L, new HostReport.Replica(2, HostReport.State.READY, "Grüße"))),
                "why");
        HeartbeatCodec.Reply reply = new HeartbeatCodec.Reply(List.of(IdleBeat.Answer.values()), 8, report);
        Bytes bytes = HeartbeatCodec.encode(reply);

        assertThat(HeartbeatCodec.reply(bytes)).isEqualTo(reply);
        IntStream.range(0, bytes.length())
                .forEach(length -> assertThatThrownBy(() -> HeartbeatCodec.reply(bytes.slice(0, length)))
                        .isInstanceOf(IllegalArgumentException.class));
    }
}
