package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.host.internal.plan.HeapReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport.Fault;
import io.github.reactiveraft.core.host.internal.plan.LeaderPlanner;
import io.github.reactiveraft.core.host.internal.replica.HostLevels;
import io.github.reactiveraft.core.host.internal.replica.IdleBeat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages between two hosts in each heartbeat interval; see {@code docs/internals/hosts.md}. */
final class HeartbeatCodec {
    /** Its type as a {@link PeerMessage} of the catalog's group. */
    static final int TYPE = 'H';

    // The positions in these lists are on the wire.
    private static final List<IdleBeat.Answer> ANSWERS =
            List.of(IdleBeat.Answer.SAME, IdleBeat.Answer.DIFFERENT, IdleBeat.Answer.ABSENT);
    private static final List<HostReport.State> STATES =
            List.of(HostReport.State.STOPPED, HostReport.State.RUNNING, HostReport.State.READY, HostReport.State.EMPTY);

    private static final int MAX_TEXT_LENGTH = 600;
    private static final int MAX_NUMBER_BYTES = 10;

    private ByteBuffer out = ByteBuffer.allocate(256);
    private long lastGroup;

    /** @param knownReport the number of the receiver's report that the sender has, or 0 */
    record Request(ClusterId cluster, long knownReport, List<IdleBeat> beats, List<LeaderPlanner.Transfer> transfers) {}

    /** @param report null if the sender of the request has it; the heap and the level are then left out too */
    record Reply(
            List<IdleBeat.Answer> answers,
            long reportNumber,
            @Nullable HostReport report,
            HeapReport heap,
            int maxLevel) {}

    private HeartbeatCodec() {}

    static Bytes encode(Request request) {
        HeartbeatCodec codec = new HeartbeatCodec()
                .put(request.cluster().high())
                .put(request.cluster().low())
                .put(request.knownReport())
                .put(request.beats().size());
        request.beats()
                .forEach(beat -> codec.putGroup(beat.group()).put(beat.term()).put(beat.index()));
        codec.put(request.transfers().size());
        request.transfers()
                .forEach(transfer -> codec.putGroup(transfer.group())
                        .put(transfer.term())
                        .put(transfer.from().value())
                        .put(transfer.to().value()));
        return Bytes.copyOf(codec.out.flip());
    }

    static Bytes encode(Reply reply) {
        HeartbeatCodec codec = new HeartbeatCodec().put(reply.answers().size());
        reply.answers().forEach(answer -> codec.put(ANSWERS.indexOf(answer)));
        HostReport report = reply.report();
        codec.put(reply.reportNumber()).put(report == null ? 0 : 1);
        if (report != null) {
            codec.put(report.catalogVersion())
                    .put(report.isSettled() ? 1 : 0)
                    .put(report.canWrite() ? 1 : 0)
                    .put(report.replicas().size());
            report.replicas()
                    .forEach((group, replica) -> codec.putGroup(group)
                            .put(replica.leaderTerm())
                            .put(STATES.indexOf(replica.state()))
                            .put(replica.problem().map(Fault::text).orElse("")));
            codec.put(report.problem().map(Fault::text).orElse(""));
            if (reply.maxLevel() != HostLevels.UNTOLD) {
                codec.put(reply.maxLevel()).putHeapAndCodes(reply.heap(), report);
            }
        }
        return Bytes.copyOf(codec.out.flip());
    }

    /** Both decoders throw {@link IllegalArgumentException} if the bytes are malformed, and ignore further ones. */
    static Request request(Bytes bytes) {
        Input in = new Input(bytes.buffer());
        return new Request(
                ClusterId.of(in.number(), in.number()),
                in.number(),
                in.list(() -> new IdleBeat(in.group(), in.number(), in.number())),
                in.list(() -> new LeaderPlanner.Transfer(
                        in.group(), in.number(), NodeId.of(in.text()), NodeId.of(in.text()))));
    }

    static Reply reply(Bytes bytes) {
        Input in = new Input(bytes.buffer());

        List<IdleBeat.Answer> answers = in.list(() -> in.oneOf(ANSWERS));
        long reportNumber = in.number();
        if (in.number() == 0) {
            return new Reply(answers, reportNumber, null, HeapReport.NONE, HostLevels.UNTOLD);
        }
        HostReport report = new HostReport(in.number(), in.number() != 0, in.number() != 0, replicas(in), in.fault());
        int maxLevel = in.bytes.hasRemaining() ? in.atMost(Integer.MAX_VALUE) : HostLevels.UNTOLD;
        HeapReport heap = heap(in);
        return new Reply(
                answers, reportNumber, in.bytes.hasRemaining() ? withCodes(report, in) : report, heap, maxLevel);
    }

    private void putHeapAndCodes(HeapReport heap, HostReport report) {
        List<Fault> faults = Stream.concat(
                        report.replicas().values().stream().flatMap(replica -> replica.problem().stream()),
                        report.problem().stream())
                .toList();
        if (!heap.states().isEmpty() || !faults.isEmpty()) {
            put(heap.budgetBytes()).put(heap.otherBytes()).put(heap.states().size());
            heap.states()
                    .forEach((group, state) -> putGroup(group)
                            .put(state.bytes())
                            .put((state.isOnDisk() ? 1 : 0) | (state.leads() ? 2 : 0)));
        }
        faults.forEach(fault -> put(fault.code().name()));
    }

    private static HostReport withCodes(HostReport report, Input in) {
        UnaryOperator<Fault> coded = fault -> new Fault(ProblemCode.named(in.text()), fault.text());
        SortedMap<Long, HostReport.Replica> replicas = new TreeMap<>(report.replicas());
        replicas.replaceAll((group, replica) -> new HostReport.Replica(
                replica.leaderTerm(), replica.state(), replica.problem().map(coded)));
        return new HostReport(
                report.catalogVersion(),
                report.isSettled(),
                report.canWrite(),
                replicas,
                report.problem().map(coded));
    }

    private static HeapReport heap(Input in) {
        if (!in.bytes.hasRemaining()) {
            return HeapReport.NONE;
        }
        HeapReport heap = new HeapReport(in.number(), in.number(), new TreeMap<>());
        for (long left = in.number(); left > 0; left--) {
            long group = in.group();
            long bytes = in.number();
            long flags = in.number();
            heap.states().put(group, new HeapReport.State(bytes, (flags & 1) != 0, (flags & 2) != 0));
        }
        return heap;
    }

    private static SortedMap<Long, HostReport.Replica> replicas(Input in) {
        SortedMap<Long, HostReport.Replica> replicas = new TreeMap<>();

        for (long left = in.number(); left > 0; left--) {
            replicas.put(in.group(), new HostReport.Replica(in.number(), in.oneOf(STATES), in.fault()));
        }
        return replicas;
    }

    /** Numbers of groups ascend in small steps, so their differences take one byte. */
    private HeartbeatCodec putGroup(long group) {
        put(group - lastGroup);
        lastGroup = group;
        return this;
    }

    private HeartbeatCodec put(long number) {
        reserve(MAX_NUMBER_BYTES);
        long rest = number;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
        return this;
    }

    private HeartbeatCodec put(String text) {
        byte[] bytes =
                text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).getBytes(StandardCharsets.UTF_8);
        put(bytes.length).reserve(bytes.length);
        out.put(bytes);
        return this;
    }

    private void reserve(int count) {
        if (out.remaining() < count) {
            out = ByteBuffer.allocate(2 * out.capacity() + count).put(out.flip());
        }
    }

    private static final class Input {
        private final ByteBuffer bytes;
        private long lastGroup;

        Input(ByteBuffer bytes) {
            this.bytes = bytes;
        }

        long number() {
            long number = 0;
            for (int shift = 0; shift < Long.SIZE && bytes.hasRemaining(); shift += 7) {
                byte next = bytes.get();
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
            throw new IllegalArgumentException("A number in a host's heartbeat does not end");
        }

        int atMost(int limit) {
            long number = number();
            if (number < 0 || number > limit) {
                throw new IllegalArgumentException(
                        "A host's heartbeat has " + number + " where at most " + limit + " fits");
            }
            return (int) number;
        }

        <T> T oneOf(List<T> codes) {
            return codes.get(atMost(codes.size() - 1));
        }

        long group() {
            lastGroup += number();
            return lastGroup;
        }

        String text() {
            int length = atMost(bytes.remaining());
            ByteBuffer text = bytes.slice().limit(length);
            bytes.position(bytes.position() + length);
            return length == 0 ? "" : StandardCharsets.UTF_8.decode(text).toString();
        }

        /** Reads a fault's text. Its code follows at the end of the message, if the sender tells codes. */
        Optional<Fault> fault() {
            return Fault.of(ProblemCode.OTHER, text());
        }

        <T> List<T> list(Supplier<T> element) {
            List<T> list = new ArrayList<>();
            for (long left = number(); left > 0; left--) {
                list.add(element.get());
            }
            return list;
        }
    }
}
