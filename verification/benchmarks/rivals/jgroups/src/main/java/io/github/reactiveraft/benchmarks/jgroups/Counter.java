package io.github.reactiveraft.benchmarks.jgroups;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jgroups.raft.StateMachine;

/** The sum of all commands; a command shorter than a number is a read. Used by one thread. */
final class Counter implements StateMachine {

    private long sum;

    @Override
    public byte[] apply(byte[] data, int offset, int length, boolean isAnswered) {
        if (length >= Long.BYTES) {
            sum += ByteBuffer.wrap(data, offset, length).getLong();
        }
        return ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
        sum = in.readLong();
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
        out.writeLong(sum);
    }
}
