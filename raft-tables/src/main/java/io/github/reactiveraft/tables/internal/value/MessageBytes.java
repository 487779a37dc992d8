package io.github.reactiveraft.tables.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.tables.internal.store.ValueChunks;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The JSON of a {@code ServiceMessage}, equal by content. Nobody changes its arrays. */
public abstract class MessageBytes {

    /** Begins every change. Its topic follows. */
    public static final String CHANGE_START = "{\"topic\":\"";

    private static final byte[][] NOTHING = {};

    private final byte[] start;

    /** What follows the start. A change shares these arrays with its row. */
    private final byte[][] rest;

    /** The sortable key of a changed row, on the member that has applied it; no part of the message. */
    private final byte @Nullable [] key;

    protected MessageBytes(byte[] whole) {
        this(whole, NOTHING, null);
    }

    protected MessageBytes(byte[] start, byte[][] rest, byte @Nullable [] key) {
        this.start = start;
        this.rest = rest;
        this.key = key;
    }

    public final int length() {
        return start.length + ValueChunks.length(rest);
    }

    /** The caller must not change the array. */
    public final byte[] bytes() {
        return rest.length == 0 ? start : copy();
    }

    public final byte[] copy() {
        return ValueChunks.join(start, rest);
    }

    public final ValueChunks.Reader reader() {
        return new ValueChunks.Reader(start, rest);
    }

    public final String json() {
        return new String(bytes(), UTF_8);
    }

    /** The topic of a change. It needs no parser, because a topic has no escapes. */
    public final String topic() {
        int from = CHANGE_START.length();
        int end = from;
        while (end < start.length && start[end] != '"') {
            end++;
        }
        return end < start.length ? new String(start, from, end - from, UTF_8) : "";
    }

    public final byte @Nullable [] key() {
        return key;
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof MessageBytes message
                && length() == message.length()
                && Arrays.equals(bytes(), message.bytes());
    }

    @Override
    public final int hashCode() {
        return Arrays.hashCode(bytes());
    }

    @Override
    public final String toString() {
        return json();
    }
}
