package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.Topics;
import io.github.reactiveraft.api.spi.BatchItem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.metadata.CompositeMetadata;
import io.rsocket.metadata.RoutingMetadata;
import io.rsocket.metadata.WellKnownMimeType;
import io.rsocket.util.ByteBufPayload;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request of a client in another process. On the wire it has composite metadata, with a route and perhaps a header,
 * and data. Numbers are big-endian. See {@code docs/reference/protocol.md}.
 *
 * @param ticket the command's number in a session, for {@link Operation#SUBMIT}
 * @param index for a local {@link Operation#READ}, the index that the state must have reached, -1 for a linearizable
 *     one; for a {@link Operation#WATCH}, the first index, -1 for new changes only
 * @param position the metadata of the last change before a {@link Operation#WATCH}; empty if there is none, but
 *     positions are wanted; null if only indexes are
 * @param withMembers whether {@link Operation#LEADERS} also tells where all members are
 * @param data the command, query, topic, wanted members or a member's name
 */
public record ClientRequest(
        Operation operation,
        @Nullable Ticket ticket,
        long index,
        @Nullable Bytes position,
        boolean withMembers,
        Bytes data) {

    public static final String SETUP_MIME = WellKnownMimeType.MESSAGE_RSOCKET_COMPOSITE_METADATA.getString();

    /** Takes its place when a host connects as a client, and so with the rights of a member. */
    public static final String HOST_SETUP_MIME = "application/vnd.reactive-raft.host-client";

    static final String TICKET_MIME = "application/x.reactive-raft.ticket.v1";
    static final String INDEX_MIME = "application/x.reactive-raft.index.v1";
    static final String POSITION_MIME = "application/x.reactive-raft.position.v1";
    static final String MEMBERS_MIME = "application/x.reactive-raft.members.v1";

    static final String NO_ID_MIME = "application/x.reactive-raft.no-id.v1";

    /** A cluster id in a route, with the slash after it. */
    private static final int ID_LENGTH = 33;

    private static final String ROUTE_MIME = WellKnownMimeType.MESSAGE_RSOCKET_ROUTING.getString();

    /** Marks a MIME type that is given by its number. */
    private static final int WELL_KNOWN = 0x80;

    /** A char takes up to three bytes in UTF-8. */
    private static final int MAX_TOPIC_BYTES = 3 * Codecs.MAX_TOPIC_LENGTH;

    /** A route ends with the name of its operation. */
    public enum Operation {
        SESSION,
        SUBMIT,
        READ,
        BATCH,
        WATCH,
        LEADERS,
        MEMBERS,
        PLAN,
        CLUSTER,
        TRANSFER,
        SNAPSHOT,
        BACKUP,
        VERSIONS,
        TOPIC,
        IDENTITY,
        LOCAL_BACKUP,
        REPORT,
        ERASE;

        private final String route = name().toLowerCase(Locale.ROOT);

        public String route() {
            return route;
        }
    }

    /** Throws a {@link RaftException} if a request is pinned to another cluster than the node's. */
    public interface PinCheck {
        void requireId(String id);

        void requireNoId();
    }

    /** For everything but a watch with positions, and leaders with members. */
    public ClientRequest(Operation operation, @Nullable Ticket ticket, long index, Bytes data) {
        this(operation, ticket, index, null, false, data);
    }

    /** A watch with positions. */
    public static ClientRequest watch(long index, Bytes position) {
        return new ClientRequest(Operation.WATCH, null, index, position, false, Bytes.empty());
    }

    public static ClientRequest watchTopic(String topic, Bytes position) {
        return new ClientRequest(
                Operation.TOPIC, null, -1, position, false, Bytes.of(topic.getBytes(StandardCharsets.UTF_8)));
    }

    /** Asks for the leader and the members. An answer may leave out the members. */
    public static ClientRequest leadersAndMembers() {
        return new ClientRequest(Operation.LEADERS, null, -1, null, true, Bytes.empty());
    }

    /** An item of a batch as a request of its own. */
    public static ClientRequest of(BatchItem item) {
        return new ClientRequest(
                item.ticket() == null ? Operation.READ : Operation.SUBMIT, item.ticket(), -1, item.payload());
    }

    public static ClientRequest of(Operation operation, Bytes data) {
        return new ClientRequest(operation, null, -1, data);
    }

    public static ClientRequest of(Operation operation) {
        return new ClientRequest(operation, null, -1, Bytes.empty());
    }

    /** The member that an operator's request names; null for any. */
    @Nullable
    public NodeId member() {
        try {
            return data.length() == 0 ? null : NodeId.of(MembersTextCodec.text(data));
        } catch (IllegalArgumentException malformed) {
            throw new RaftException.Rejected("Malformed name of a member: " + malformed.getMessage(), malformed);
        }
    }

    /** What {@link Operation#MEMBERS} and {@link Operation#PLAN} ask for. */
    public Members wantedMembers() {
        try {
            return MembersTextCodec.members(MembersTextCodec.text(data));
        } catch (IllegalArgumentException malformed) {
            throw new RaftException.Rejected("Malformed members: " + malformed.getMessage(), malformed);
        }
    }

    /** The topic that {@link Operation#TOPIC} watches. */
    public String topic() {
        try {
            return Topics.checked(
                    StandardCharsets.UTF_8.newDecoder().decode(data.buffer()).toString());
        } catch (CharacterCodingException malformed) {
            throw new RaftException.Rejected("Malformed topic: send it in UTF-8", malformed);
        } catch (IllegalArgumentException invalid) {
            throw new RaftException.Rejected(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    /** The position after which {@link Operation#TOPIC} begins. */
    public WatchPosition start() {
        if (position != null && position.length() > 0) {
            return PositionCodec.decode(position);
        }
        if (index < 0) {
            throw new RaftException.Rejected("The watch of a topic has no start: send an index or a position", null);
        }
        return WatchPosition.before(Math.max(1, index));
    }

    /** The start of all routes to a cluster's group; the name of an operation follows. */
    public static String prefix(String cluster, String group) {
        return "raft/v1/" + NodeId.of(cluster) + "/" + NodeId.of(group) + "/";
    }

    public static Payload batch(List<BatchItem> items, String prefix) {
        return ByteBufPayload.create(Batch.encode(items), route(prefix, Operation.BATCH));
    }

    /** Adds to an encoded request that no node with a cluster id may take it. */
    public static Payload forClusterWithoutId(Payload request) {
        entry(request.metadata(), NO_ID_MIME, 0);
        return request;
    }

    /** Begins composite metadata in one buffer. RSocket's own encoder takes seven for a command. */
    private static ByteBuf route(String prefix, Operation operation) {
        int length = prefix.length() + operation.route().length();
        ByteBuf metadata = WireFormat.BUFFERS.buffer();
        metadata.writeByte(WELL_KNOWN | WellKnownMimeType.MESSAGE_RSOCKET_ROUTING.getIdentifier())
                .writeMedium(1 + length)
                .writeByte(length);
        ByteBufUtil.writeAscii(metadata, prefix);
        ByteBufUtil.writeAscii(metadata, operation.route());
        return metadata;
    }

    /** Writes the header of an entry, whose content must follow. */
    private static ByteBuf entry(ByteBuf metadata, String mime, int length) {
        ByteBufUtil.writeAscii(metadata.writeByte(mime.length() - 1), mime);
        return metadata.writeMedium(length);
    }

    /** Encodes the request. RSocket releases the payload when it is sent, so it can be used only once. */
    public Payload payload(String prefix) {
        return payload(prefix, null);
    }

    public Payload payload(String prefix, @Nullable ByteBuf trace) {
        ByteBuf metadata = route(prefix, operation);
        if (ticket != null) {
            entry(metadata, TICKET_MIME, 2 * Long.BYTES)
                    .writeLong(ticket.session())
                    .writeLong(ticket.packed());
        }
        if (index >= 0) {
            entry(metadata, INDEX_MIME, Long.BYTES).writeLong(index);
        }
        if (position != null) {
            entry(metadata, POSITION_MIME, position.length()).writeBytes(position.buffer());
        }
        if (trace != null) {
            entry(metadata, TraceMetadata.MIME, trace.readableBytes()).writeBytes(trace);
            trace.release();
        }
        if (withMembers) {
            entry(metadata, MEMBERS_MIME, 0);
        }
        return ByteBufPayload.create(Unpooled.wrappedBuffer(data.buffer()), metadata);
    }

    /**
     * Decodes an untrusted request; the caller releases the payload.
     *
     * @throws RaftException.Rejected if it is malformed, too large, or for another cluster or group
     * @throws RaftException.Unavailable if it is pinned to another cluster of the same name, or cannot be taken now
     */
    public static ClientRequest read(Payload payload, String prefix, int maxBytes, PinCheck pin, RoomCheck room) {
        try {
            return readMetadata(payload, prefix, maxBytes, pin, room);
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException malformed) {
            throw new RaftException.Rejected("Malformed metadata: " + malformed.getMessage(), malformed);
        }
    }

    /** The group that the route of an untrusted request names; null if it has no route to a group of this cluster. */
    public static @Nullable String groupOf(Payload payload, String cluster) {
        try {
            for (CompositeMetadata.Entry entry : new CompositeMetadata(payload.sliceMetadata(), false)) {
                if (ROUTE_MIME.equals(entry.getMimeType())) {
                    String[] parts = firstTag(entry.getContent()).split("/", 5);
                    return parts.length == 5 && parts[2].equals(cluster)
                            ? NodeId.of(parts[3]).value()
                            : null;
                }
            }
            return null;
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException malformed) {
            throw new RaftException.Rejected("Malformed metadata: " + malformed.getMessage(), malformed);
        }
    }

    private static String firstTag(ByteBuf routes) {
        Iterator<String> tags = new RoutingMetadata(routes).iterator();
        return tags.hasNext() ? tags.next() : "";
    }

    private static ClientRequest readMetadata(
            Payload payload, String prefix, int maxBytes, PinCheck pin, RoomCheck room) {
        Operation operation = null;
        Ticket ticket = null;
        long index = -1;
        Bytes position = null;
        boolean withMembers = false;
        for (CompositeMetadata.Entry entry : new CompositeMetadata(payload.sliceMetadata(), false)) {
            String mime = Objects.requireNonNullElse(entry.getMimeType(), "");
            ByteBuf content = entry.getContent();
            switch (mime) {
                case TICKET_MIME -> {
                    requireLength(mime, content, 2 * Long.BYTES);
                    ticket = Ticket.of(content.readLong(), content.readLong());
                }
                case INDEX_MIME -> {
                    requireLength(mime, content, Long.BYTES);
                    index = Math.max(0, content.readLong());
                }
                case POSITION_MIME -> position = WireFormat.copyOf(content);
                case MEMBERS_MIME -> withMembers = true;
                case NO_ID_MIME -> pin.requireNoId();
                default -> operation = mime.equals(ROUTE_MIME) ? operation(content, prefix, pin) : operation;
            }
        }
        if (operation == null) {
            throw new RaftException.Rejected(
                    "No route: send composite metadata with one of " + prefix + routes(), null);
        }
        int limit = switch (operation) {
            case BATCH -> Math.max(maxBytes, Batch.MAX_BYTES);
            case MEMBERS, PLAN, TRANSFER, SNAPSHOT, BACKUP, LOCAL_BACKUP, ERASE -> MembersTextCodec.MAX_BYTES;
            case TOPIC -> MAX_TOPIC_BYTES;
            default -> maxBytes;
        };
        ByteBuf data = payload.sliceData();
        if (data.readableBytes() > limit) {
            throw new RaftException.Rejected("Request of " + data.readableBytes() + " bytes, at most " + limit, null);
        }
        if (data.readableBytes() > RoomCheck.SMALL_BYTES) {
            requireRoom(operation, data, room);
        }
        return new ClientRequest(operation, ticket, index, position, withMembers, WireFormat.copyOf(data));
    }

    private static void requireRoom(Operation operation, ByteBuf data, RoomCheck room) {
        if (operation == Operation.SUBMIT) {
            room.requireRoomForCommand(
                    ByteBufUtil.getBytes(data, data.readerIndex(), RoomCheck.START_BYTES), data.readableBytes());
        } else if (operation == Operation.READ) {
            room.requireRoomForQuery(data.readableBytes());
        }
    }

    private static void requireLength(String mime, ByteBuf content, int length) {
        if (content.readableBytes() != length) {
            throw new IllegalArgumentException(
                    mime + " takes " + length + " bytes, but has " + content.readableBytes());
        }
    }

    private static Operation operation(ByteBuf content, String prefix, PinCheck pin) {
        String route = firstTag(content);
        int afterId = prefix.length() + ID_LENGTH;
        boolean hasId = route.length() > afterId && route.charAt(afterId - 1) == '/';
        for (Operation operation : Operation.values()) {
            if (route.length()
                            == (hasId ? afterId : prefix.length())
                                    + operation.route().length()
                    && route.startsWith(prefix)
                    && route.endsWith(operation.route())) {
                if (hasId) {
                    pin.requireId(route.substring(prefix.length(), afterId - 1));
                }
                return operation;
            }
        }
        throw FailureReason.UNKNOWN_ROUTE.attachTo(
                new RaftException.Rejected("Unknown route; there are " + prefix + routes(), null));
    }

    private static List<String> routes() {
        return Arrays.stream(Operation.values()).map(Operation::route).toList();
    }
}
