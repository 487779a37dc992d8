package io.github.reactiveraft.tables.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The JSON of a {@code ServiceMessage}, equal by content. Nobody changes its arrays. */
public abstract class MessageBytes {

    /** Begins every change. Its topic follows. */
    public static final String CHANGE_START = "{\"topic\":\"";

    /** All of it, unless there is a {@link #lastValue}. */
    private final byte[] start;

    private final byte @Nullable [] lastValue;

    /** The sortable key of a changed row, on the member that has applied it; no part of the message. */
    private final byte @Nullable [] key;

    protected MessageBytes(byte[] start, byte @Nullable [] lastValue, byte @Nullable [] key) {
        this.start = start;
        this.lastValue = lastValue;
        this.key = key;
    }

    public final int length() {
        return lastValue == null ? start.length : start.length + lastValue.length + 1;
    }

    /** The caller must not change the array. */
    public final byte[] bytes() {
        return lastValue == null ? start : copy();
    }

    public final byte[] copy() {
        byte[] whole = Arrays.copyOf(start, length());
        if (lastValue != null) {
            System.arraycopy(lastValue, 0, whole, start.length, lastValue.length);
            whole[whole.length - 1] = '}';
        }
        return whole;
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
        return other instanceof MessageBytes message && Arrays.equals(bytes(), message.bytes());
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
