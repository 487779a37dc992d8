package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.LabLoop;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.MachineUse;
import io.github.reactiveraft.core.runtime.internal.group.OneWayPeers;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The frontend of n1, on a loop that the test drives; who waits for a leader has no timeout unless said otherwise. */
class FrontendFixture {

    final LabLoop lab = new LabLoop();
    final Bench bench = new Bench();
    final StatusPublisher publisher = new StatusPublisher(lab.view(), new NOPLoggerFactory(), "n1");
    final HeapAccount heap = new HeapAccount(ProcessHeap.simulated());
    final List<Object> heard = new ArrayList<>();
    boolean isForwarding = true;
    SessionPolicy sessions = SessionPolicy.unsafeNone().withRequestTimeout(Duration.ZERO);
    Adder machine = new Adder();

    ClientFrontend<Long, Long, Long> leading() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        lab.lead();
        return frontend;
    }

    ClientFrontend<Long, Long, Long> following() {
        ClientFrontend<Long, Long, Long> frontend = frontend();
        lab.follow();
        publisher.stepped(lab.view());
        return frontend;
    }

    ClientFrontend<Long, Long, Long> frontend() {
        GroupContext given = bench.group();
        RaftSettings settings = given.settings();
        RaftSettings wanted = new RaftSettings(
                settings.cluster(),
                settings.group(),
                settings.node(),
                settings.members(),
                settings.timing(),
                settings.limits(),
                settings.snapshots(),
                sessions,
                isForwarding,
                settings.digestEntryCount());
        GroupContext group = new GroupContext(
                wanted,
                given.loop(),
                given.time(),
                given.random(),
                given.observer(),
                given.threads(),
                given.files(),
                given.host(),
                new MachineUse(),
                Schedulers.immediate(),
                given.failing(),
                new OneWayPeers(),
                heap,
                given.queueTime(),
                bench.speed);
        ClientFrontend<Long, Long, Long> frontend = new ClientFrontend<>(
                lab.loop,
                machine,
                group,
                bench.transport(),
                publisher,
                bench.time::wallMillis,
                Mono.never(),
                new RequestObserver() {});
        lab.connect(frontend.proposals());
        lab.connect(frontend.reads().requests(), frontend.reads().waiters());
        frontend.reads().answers().subscribe();
        return frontend;
    }

    void read(ClientFrontend<Long, Long, Long> frontend, long query) {
        hear(frontend.reads().read(query, ReadMode.LINEARIZABLE));
        lab.scheduler.runAll();
    }

    void hear(Mono<?> answer) {
        answer.subscribe(heard::add, heard::add);
    }
}
