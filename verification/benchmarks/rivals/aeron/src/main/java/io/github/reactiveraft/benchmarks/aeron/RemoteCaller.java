package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A client with one thread, which also runs its media driver. Aeron's client is not thread-safe, so calls of other
 * threads are queued. A call from a completion, as in a closed loop, is sent at once.
 */
final class RemoteCaller implements Caller {

    private static final byte[] READ = {};

    private final NanoClock clock = SystemNanoClock.INSTANCE;
    private final Idling idling = new Idling();
    /** Bounded by the calls that the load keeps under way. */
    private final Queue<Call> unsent = new ConcurrentLinkedQueue<>();

    private final MediaDriver driver;
    private final Aeron aeron;
    private final Session session;
    private final Thread thread = Daemons.named("aeron-client").newThread(this::run);

    private RemoteCaller(ClientSpec client) throws IOException {
        String directory = Drivers.directory("client-" + ProcessHandle.current().pid() + "-" + clock.nanoTime());
        this.driver = MediaDriver.launch(Drivers.driver(directory).threadingMode(ThreadingMode.INVOKER));
        this.aeron = Aeron.connect(Drivers.client(driver));
        this.session = new Session(aeron, client.addresses());
    }

    /** Returns at once; calls wait until there is a session. */
    static RemoteCaller start(ClientSpec client) throws IOException {
        RemoteCaller caller = new RemoteCaller(client);
        caller.thread.start();
        return caller;
    }

    @Override
    public void write(byte[] command, Completion completion) {
        idling.onUse();
        if (Thread.currentThread().equals(thread) && unsent.isEmpty() && session.send(command, completion)) {
            return;
        }
        unsent.add(new Call(command.clone(), completion));
    }

    /** Goes through the log, because Aeron has no other linearizable read. */
    @Override
    public void read(Completion completion) {
        write(READ, completion);
    }

    private void run() {
        long tickAt = clock.nanoTime();
        while (true) {
            int workCount =
                    session.poll() + sendUnsent() + driver.sharedAgentInvoker().invoke();
            long now = clock.nanoTime();
            if (now - tickAt >= Idling.TICK.toNanos()) {
                tickAt = now;
                onTick();
            }
            idling.idle(workCount + aeron.conductorAgentInvoker().invoke());
        }
    }

    private void onTick() {
        idling.onTick();
        session.onTick();
        if (session.isAwaitingAnswers() || !unsent.isEmpty()) {
            idling.onUse();
        }
    }

    private int sendUnsent() {
        int count = 0;
        for (Call call = unsent.peek();
                call != null && session.send(call.command, call.completion);
                call = unsent.peek()) {
            unsent.remove();
            count++;
        }
        return count;
    }

    @SuppressWarnings("ArrayRecordComponent") // Calls are never compared.
    private record Call(byte[] command, Completion completion) {}
}
