package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.Completion;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RowCaller;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;

/** A key-value store as a {@link Service}, with the default settings. */
class OursWithTables extends Ours {

    private static final Table<String, String> ROWS = Table.of("rows", String.class, String.class);

    private static final Service SERVICE = Service.named("rows")
            .table(ROWS)
            .quota(1L << 40)
            .command(Put.class, (put, tx) -> {
                tx.put(ROWS, put.key(), put.value());
                return tx.index();
            })
            .query(Get.class, (get, view) -> view.get(ROWS, get.key()).orElse(""))
            .build();

    record Put(String key, String value) implements Command<Long> {}

    record Get(String key) implements Query<String> {}

    StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return SERVICE.machine();
    }

    @Override
    public RunningMember serve(MemberSpec member) {
        return serve(member, machine());
    }

    @Override
    public Caller connect(ClientSpec client) {
        return new TableCaller(connect(client, ServiceMessage.codecs()));
    }

    private static final class TableCaller extends RowCaller {

        private final ServiceClient service;

        TableCaller(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft) {
            this.service = ServiceClient.of(raft);
        }

        @Override
        protected void put(String key, String value, Completion completion) {
            service.submit(new Put(key, value)).subscribe(new ReactiveCaller.Call(completion));
        }

        @Override
        protected void get(String key, Completion completion) {
            service.read(new Get(key))
                    .map(value -> (long) value.length())
                    .subscribe(new ReactiveCaller.Call(completion));
        }
    }
}
