package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.test.sim.FrameCodec.Incoming;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Packs the messages of members: into the bytes of a codec, which may be damaged, or without a codec as objects. */
final class MessageFraming {

    private final NetworkRandomness chance;
    private final FaultLog faults;
    private @Nullable FrameCodec codec;

    /**
     * A message on its way. May be opened more than once, each time as if it had come on its own.
     *
     * @param byteCount how large it is
     * @param opening what a receiver makes of it
     */
    record Packed<T>(int byteCount, Function<LocalNode, T> opening) {
        T open(LocalNode here) {
            return opening.apply(here);
        }
    }

    MessageFraming(NetworkRandomness chance, FaultLog faults) {
        this.chance = chance;
        this.faults = faults;
    }

    void codec(FrameCodec newCodec) {
        this.codec = newCodec;
    }

    Packed<Incoming> pack(LocalNode from, NodeId to, RaftRequest request) {
        FrameCodec coding = codec;
        if (coding == null) {
            return new Packed<>(MessageContent.byteCount(request), here -> received(from, request, here));
        }
        byte[] frame = coding.encode(from, to, request);
        return new Packed<>(
                frame.length,
                here -> coding.decodeRequest(here, received(frame, from.self().node(), to)));
    }

    /** Packs the answer of a node that was asked. */
    Packed<PeerReply> pack(LocalNode from, NodeId to, RaftResponse response) {
        FrameCodec coding = codec;
        if (coding == null) {
            return new Packed<>(MessageContent.byteCount(response), here -> new PeerReply(from.self(), response));
        }
        NodeId asked = from.self().node();
        byte[] frame = coding.encode(from, response);
        return new Packed<>(frame.length, here -> coding.decodeReply(here, asked, received(frame, asked, to)));
    }

    private static Incoming received(LocalNode there, RaftRequest request, LocalNode here) {
        if (!here.cluster().equals(there.cluster())) {
            return new Incoming.Rejected(new Refused(Refused.Reason.CLUSTER, "This is cluster " + here.cluster()));
        }
        if (!here.group().equals(there.group())) {
            return new Incoming.Rejected(new Refused(Refused.Reason.GROUP, "This is group " + here.group()));
        }
        return new Incoming.Accepted(there.self(), MessageContent.received(request));
    }

    private byte[] received(byte[] frame, NodeId from, NodeId to) {
        if (!chance.isCorrupted()) {
            return frame.clone();
        }
        faults.onFault(Fault.CORRUPT_FRAME, from + " -> " + to);
        return FrameDamage.to(frame, chance.random());
    }
}
