package io.github.reactiveraft.benchmarks.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.rpc.RpcContext;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/** A node in this process, which answers clients. */
record Replica(Node node, Counter counter) implements RunningMember {

    private static final byte[] NO_CONTEXT = new byte[0];

    @Override
    public boolean isLeader() {
        return node.isLeader(false);
    }

    void add(RpcContext client, AddRequest request) {
        if (isLeader()) {
            node.apply(new Task(ByteBuffer.wrap(request.command()), new Adding(client)));
        } else {
            // Only this refusal is certain: a command refused later may be in a log already.
            client.sendResponse(Answer.NOT_LEADER);
        }
    }

    void read(RpcContext client) {
        node.readIndex(NO_CONTEXT, new ReadIndexClosure() {

            /** SOFAJRaft reports a failed read twice: the second time at its timeout. */
            private final AtomicBoolean isOver = new AtomicBoolean();

            @Override
            public void run(Status status, long index, byte[] context) {
                if (isOver.compareAndSet(false, true)) {
                    client.sendResponse(status.isOk() ? Answer.done(counter.sum()) : Answer.FAILED);
                }
            }
        });
    }

    /** A command that waits to be applied. The counter answers it then, so this runs only if it has failed. */
    record Adding(RpcContext client) implements Closure {

        @Override
        public void run(Status failure) {
            client.sendResponse(Answer.FAILED);
        }
    }
}
