package io.github.reactiveraft.core.runtime.internal.read;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.LabLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** Reads of n1 of three, whose scheduler, time and state are in the hand of the test. */
class ReadsFixture {

    final LabLoop lab = new LabLoop();
    final Bench bench = new Bench();
    final List<Object> heard = new ArrayList<>();
    final List<Long> asked = new ArrayList<>();

    @Nullable
    NodeId leader;

    final AppliedIndexWaiters waiters = new AppliedIndexWaiters(bench.group(), PendingRead::answer);
    final ReadIndexRequests requests = new ReadIndexRequests(bench.group(), lab.loop, () -> leader, waiters);
    /** How often a read said that it is over. */
    final AtomicInteger endCount = new AtomicInteger();

    final Adder machine = new Adder() {
        @Override
        public Long query(Long query) {
            asked.add(query);
            if (query == 404) {
                throw new StackOverflowError("deep");
            }
            return super.query(query);
        }
    };

    ReadsFixture() {
        lab.connect(requests, waiters);
    }

    /** With the first entry of its term committed and applied. */
    void leading() {
        lab.lead();
        lab.commitAll();
    }

    void ask(long query) {
        Mono.<Long>create(sink -> requests.ask(query(query, null, sink)))
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));
    }

    void local(ReadToken token, long query) {
        Mono.<Long>create(sink -> await(token.index(), query(query, token, sink)))
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));
    }

    PendingRead query(long query, @Nullable ReadToken token, MonoSink<Long> sink) {
        return new PendingRead.Query<>(machine::query, query, token, null, sink, endCount::incrementAndGet);
    }

    void await(long index, PendingRead read) {
        lab.loop.execute(() -> waiters.await(index, read));
    }
}
