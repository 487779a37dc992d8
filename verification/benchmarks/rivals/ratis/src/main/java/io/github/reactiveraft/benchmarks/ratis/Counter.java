package io.github.reactiveraft.benchmarks.ratis;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The sum of all commands, written by one thread and read by others. By default, Ratis takes no snapshots. */
final class Counter extends BaseStateMachine {

    private volatile long sum;

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        ByteBuffer command = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        long total = sum + command.getLong();
        sum = total;
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return answer(total);
    }

    @Override
    public CompletableFuture<Message> query(Message question) {
        return answer(sum);
    }

    private static CompletableFuture<Message> answer(long sum) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
        return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(bytes)));
    }
}
