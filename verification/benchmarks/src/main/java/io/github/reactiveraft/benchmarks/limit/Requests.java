package io.github.reactiveraft.benchmarks.limit;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;

/** Encodes requests: one byte for the kind, then the content. Answers are numbers of eight bytes. */
final class Requests {

    /** Commands, each after its length in four bytes. The answer has the sum after each. */
    static final byte WRITE = 0;

    /** Reads: their number in four bytes. The answer has the sum for each, once a majority has answered. */
    static final byte READ = 1;

    /** From the leader: the next part of the log. The empty answer comes once it is on disk. */
    static final byte APPEND = 2;

    /** From the leader: asks for an empty answer. */
    static final byte ECHO = 3;

    private Requests() {}

    static ByteBuf write(List<LimitCaller.Call> calls, int bytes) {
        ByteBuf request = ByteBufAllocator.DEFAULT.directBuffer(1 + bytes).writeByte(WRITE);
        for (LimitCaller.Call call : calls) {
            request.writeInt(call.command().length).writeBytes(call.command());
        }
        return request;
    }

    static ByteBuf read(int count) {
        return ByteBufAllocator.DEFAULT
                .directBuffer(1 + Integer.BYTES)
                .writeByte(READ)
                .writeInt(count);
    }

    static ByteBuf echo() {
        return ByteBufAllocator.DEFAULT.directBuffer(1).writeByte(ECHO);
    }
}
