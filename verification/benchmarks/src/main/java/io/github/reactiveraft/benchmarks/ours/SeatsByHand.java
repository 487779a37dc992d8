package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;

/** Books seats with a {@link SeatsMachine}. */
public final class SeatsByHand extends Ours {

    /** Made by the service loader. */
    public SeatsByHand() {}

    @Override
    public String name() {
        return "by-hand";
    }

    @Override
    public RunningMember serve(MemberSpec member) {
        return serve(member, new SeatsMachine(), SeatsByHand::caller, SeatsCaller.RESTORED_BYTES);
    }

    @Override
    public Caller connect(ClientSpec client) {
        return caller(connect(describe(client, new SeatsMachine())));
    }

    private static Caller caller(RaftClient<Seats.Book, Long, SeatsMachine.Result> raft) {
        return new SeatsCaller(raft, book -> raft.submit(book).map(result -> ((SeatsMachine.Version) result).number()));
    }
}
