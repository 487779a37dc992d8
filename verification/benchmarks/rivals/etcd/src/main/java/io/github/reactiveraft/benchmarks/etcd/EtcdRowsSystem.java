package io.github.reactiveraft.benchmarks.etcd;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.Completion;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RowCaller;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;

/** The same servers and client as {@link EtcdSystem}, with the rows of a {@link RowCaller}. */
final class EtcdRowsSystem implements MeasuredSystem<RunningMember, Caller> {

    @Override
    public RunningMember serve(MemberSpec member) throws IOException, InterruptedException {
        return new EtcdSystem().serve(member);
    }

    @Override
    public Caller connect(ClientSpec client) {
        LeaderClient leader = new LeaderClient(client.addresses());
        return new RowCaller() {
            @Override
            protected void put(String key, String value, Completion completion) {
                leader.put(LeaderClient.ascii(key), LeaderClient.ascii(value), completion);
            }

            @Override
            protected void get(String key, Completion completion) {
                leader.get(
                        LeaderClient.ascii(key),
                        answer -> answer.getKvs().isEmpty()
                                ? 0
                                : answer.getKvs().get(0).getValue().size(),
                        completion);
            }
        };
    }
}
