package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LocalNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The sender and the target of a request: after the common start, the names of cluster, group, sender and target. */
public record RequestHeader(String cluster, String group, Sender sender, NodeId target) {

    public static RequestHeader of(LocalNode local, NodeId target) {
        return new RequestHeader(local.cluster(), local.group(), local.self(), target);
    }

    /** Decodes what follows the lengths in the start. */
    static RequestHeader read(FrameFieldReader in) {
        Incarnation incarnation = in.incarnation("sender incarnation");
        String cluster = in.name("cluster");
        String group = in.name("group");
        return new RequestHeader(cluster, group, new Sender(in.node("sender"), incarnation), in.node("target"));
    }

    /** The group that an unchecked request names; empty if it is too short for that. */
    public static String groupOf(ByteBuf frame) {
        int clusterAt = frame.readerIndex() + WireFormat.START_BYTES;
        int end = frame.writerIndex();
        int groupAt = clusterAt < end ? clusterAt + 1 + frame.getUnsignedByte(clusterAt) : end;
        return groupAt < end && groupAt + frame.getUnsignedByte(groupAt) < end
                ? frame.toString(groupAt + 1, frame.getUnsignedByte(groupAt), StandardCharsets.UTF_8)
                : "";
    }

    /** Encodes the header once per peer; each request fills in type, lengths and checksum. */
    public byte[] bytes() {
        byte[] clusterName = cluster.getBytes(StandardCharsets.UTF_8);
        byte[] groupName = group.getBytes(StandardCharsets.UTF_8);
        byte[] senderName = WireFormat.nodeBytes(sender.node());
        byte[] targetName = WireFormat.nodeBytes(target);
        byte[] bytes = new byte
                [WireFormat.START_BYTES
                        + 4
                        + clusterName.length
                        + groupName.length
                        + senderName.length
                        + targetName.length];
        ByteBuf out = Unpooled.wrappedBuffer(bytes).clear();
        WireFormat.writeStart(out, 0, sender.incarnation());
        WireFormat.writeName(out, clusterName);
        WireFormat.writeName(out, groupName);
        WireFormat.writeName(out, senderName);
        WireFormat.writeName(out, targetName);
        return bytes;
    }

    /** A refusal if the request is not for this node, else null. */
    @Nullable
    Refused refusalBy(LocalNode local) {
        if (!cluster.equals(local.cluster())) {
            return refusal(Refused.Reason.CLUSTER, "cluster", local.cluster(), cluster);
        }
        if (!group.equals(local.group())) {
            return refusal(Refused.Reason.GROUP, "group", local.group(), group);
        }
        if (!target.equals(local.self().node())) {
            return refusal(Refused.Reason.TARGET, "node", local.self().node().value(), target.value());
        }
        return null;
    }

    private static Refused refusal(Refused.Reason reason, String what, String here, String meant) {
        return new Refused(
                reason,
                "This is " + what + " '" + here + "', the request is for '" + meant
                        + "': check the addresses of peers");
    }
}
