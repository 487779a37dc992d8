package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.Busy;
import io.github.reactiveraft.transport.rsocket.LeakCheck;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.SilentClient;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** A node's heartbeats are timers of its event loop. They must not wait for all other work there. */
class BusyLoopTest {

    private static final int WORK_COUNT = 40;
    private static final Duration WORK = Duration.ofMillis(1);

    private final Peers peers = new Peers();
    private final RSocketRaftTransport server = RSocketRaftTransport.listening("127.0.0.1:0");
    private final Scheduler executor = Objects.requireNonNull(server.lane(NodeId.of("n1")));
    private final List<Socket> clients = new ArrayList<>();
    private final AtomicInteger doneCount = new AtomicInteger();
    private final Sinks.One<Integer> doneBeforeTimer = Sinks.one();
    private final Sinks.Empty<Void> allDone = Sinks.empty();

    @AfterEach
    void close() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        peers.close();
    }

    /** As when a slow state machine has many entries to apply. */
    @Test
    void timerRunsBetweenTasksThatScheduleEachOther() {
        peers.start(server, Peers.node("n1"), Peers::echo);

        executor.schedule(this::workOn);

        assertTimerWasNotLast();
    }

    private void workOn() {
        work();
        if (doneCount.get() < WORK_COUNT) {
            executor.schedule(this::workOn);
        }
    }

    /** As when all clients turn to a new leader. */
    @Test
    void timerRunsBetweenRequestsThatArriveTogether() throws IOException {
        peers.start(server, Peers.node("n1"), new ScriptedGateway(7).reading(query -> {
                    work();
                    return Mono.just(query);
                }));
        for (int i = 0; i < WORK_COUNT; i++) {
            Socket client = SilentClient.connect(server, SilentClient.NEVER);
            clients.add(client);
            SilentClient.keepAlive(client);
        }

        AtomicBoolean areSent = holdScheduler();
        try {
            for (Socket client : clients) {
                SilentClient.ask(client, ClientRequest.of(Operation.READ, Bytes.empty()));
            }
        } finally {
            areSent.set(true);
        }

        assertTimerWasNotLast();
    }

    /** Their frames get their turn when the connection is closed already. {@link LeakCheck} fails if one is lost. */
    @Test
    void clientsThatLeaveBeforeTheirTurnCostNoMemory() throws IOException {
        peers.start(server, Peers.node("n1"), new ScriptedGateway(7));

        AtomicBoolean areGone = holdScheduler();
        try {
            SilentClient.connect(server, SilentClient.NEVER).close();
            try (Socket asking = SilentClient.connect(server, SilentClient.NEVER)) {
                SilentClient.ask(asking, ClientRequest.of(Operation.READ, Bytes.empty()));
            }
        } finally {
            areGone.set(true);
        }

        try (Socket later = SilentClient.connect(server, SilentClient.NEVER)) {
            SilentClient.keepAlive(later);
        }
    }

    /** Keeps the scheduler busy until the result is set. */
    private AtomicBoolean holdScheduler() {
        AtomicBoolean isOver = new AtomicBoolean();
        Sinks.Empty<Void> held = Sinks.empty();
        executor.schedule(() -> {
            held.tryEmitEmpty();
            Busy.until(isOver::get);
        });
        held.asMono().block(Peers.SOON);
        return isOver;
    }

    /** The first chunk of work starts the timer. A slower machine does fewer chunks before it, never more. */
    private void work() {
        if (doneCount.get() == 0) {
            Mono.delay(WORK, executor).subscribe(due -> doneBeforeTimer.tryEmitValue(doneCount.get()));
        }
        Busy.during(WORK);
        if (doneCount.incrementAndGet() == WORK_COUNT) {
            allDone.tryEmitEmpty();
        }
    }

    private void assertTimerWasNotLast() {
        allDone.asMono().block(Peers.SOON);
        assertThat(doneBeforeTimer.asMono().block(Peers.SOON)).isLessThan(WORK_COUNT / 4);
    }
}
