package io.github.reactiveraft.benchmarks.ratis;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A client in another process. The Ratis client itself finds the leader and retries. */
record RemoteCaller(RaftClient client) implements Caller {

    @Override
    public void write(byte[] command, Completion completion) {
        complete(client.async().send(Message.valueOf(ByteString.copyFrom(command))), completion);
    }

    @Override
    public void read(Completion completion) {
        complete(client.async().sendReadOnly(Message.EMPTY), completion);
    }

    private static void complete(CompletableFuture<RaftClientReply> reply, Completion completion) {
        var unused = reply.whenComplete((answer, error) -> {
            if (error != null) {
                completion.failed(error);
            } else if (answer.isSuccess()) {
                completion.done(
                        answer.getMessage().getContent().asReadOnlyByteBuffer().getLong());
            } else {
                completion.failed(answer.getException());
            }
        });
    }
}
