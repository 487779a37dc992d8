package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A process with one client; its arguments are those of {@link #arguments}. */
public final class LoadMain extends ProbeMain {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    /** A window's calls count as ended when one is done that was due this much later. */
    private static final Duration WINDOW_MARGIN = Duration.ofMillis(500);

    private static final Duration WINDOW_TIMEOUT = Duration.ofSeconds(60);

    private final String system;
    private final ClientSpec client;
    private final Caller caller;
    /** Measures the background load, which runs until the process ends. */
    private @Nullable Meter background;

    private @Nullable Window window;

    private LoadMain(Words arguments) throws Exception {
        this.system = arguments.text("system");
        this.client = new ClientSpec(
                List.of(arguments.text("addresses").split(",")), Math.toIntExact(arguments.number("inflight")));
        this.caller = system(system).connect(client);
    }

    /** Connects, and answers questions until the input ends. */
    public static void main(String[] arguments) throws Exception {
        new LoadMain(Words.arguments(arguments)).answer();
    }

    /** The arguments of such a process. */
    public static Words arguments(String system, ClientSpec client) {
        return Words.of("")
                .with("system", system)
                .with("addresses", String.join(",", client.addresses()))
                .with("inflight", client.inFlight());
    }

    private void answer() throws Exception {
        dialogue()
                .on("first", this::first)
                .on("load", question -> load(caller, question))
                .on("begin", this::begin)
                .on("watch", this::watch)
                .on("connect", this::connectMore)
                .on("open", question -> openWindow())
                .on("close", question -> closeWindow())
                .on("done?", this::done);
        converse();
    }

    /** Waits until a first command is done, which shows that the cluster works. */
    private Words first(Words question) throws InterruptedException {
        return first(caller, LoadSpec.of(question));
    }

    private Words first(Caller caller, LoadSpec spec) throws InterruptedException {
        Meter meter = new Meter();
        CompletableFuture<Long> done = meter.firstBegunAfter(System.nanoTime());
        Loop loop = loads(caller).loop(spec, meter);
        loop.start();
        try {
            return Words.of("first").with("at", awaited(done, spec.time()));
        } finally {
            loop.stop();
            loop.awaitEnd(spec.time());
        }
    }

    /** Starts this many watches of all changes, until the process ends. */
    private Words watch(Words question) {
        for (long i = 0; i < question.number("count"); i++) {
            caller.watch();
        }
        return Words.of("watching");
    }

    /** Connects more clients; each executes one command and then stays idle until the process ends. */
    private Words connectMore(Words question) throws Exception {
        LoadSpec one = LoadSpec.closed(Mode.WRITE, Long.BYTES, 1, Duration.ZERO, CONNECT_TIMEOUT);
        for (long i = 0; i < question.number("count"); i++) {
            first(system(system).connect(client), one);
        }
        return Words.of("connected");
    }

    /** Starts a background load. */
    private Words begin(Words question) {
        Meter meter = new Meter();
        loads(caller).loop(LoadSpec.of(question), meter).start();
        background = meter;
        return Words.of("begun");
    }

    /**
     * The time at which the first call of the background load was done that began after a given time; both by the
     * machine's monotonic clock.
     */
    private Words done(Words question) throws InterruptedException {
        CompletableFuture<Long> done = background().firstBegunAfter(question.number("after"));
        return Words.of("done").with("at", awaited(done, Duration.ofMillis(question.number("patience"))));
    }

    private Words openWindow() {
        window = background().open(System.nanoTime());
        return Words.of("opened");
    }

    private Words closeWindow() throws InterruptedException {
        Window open = Objects.requireNonNull(window, "No window is open");
        long now = System.nanoTime();
        open.close(now);
        awaited(background().firstBegunAfter(now + WINDOW_MARGIN.toNanos()), WINDOW_TIMEOUT);
        return open.words();
    }

    private Meter background() {
        if (background == null) {
            throw new IllegalStateException("There is no background load");
        }
        return background;
    }

    private static long awaited(CompletableFuture<Long> done, Duration timeout) throws InterruptedException {
        try {
            return done.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            throw new IllegalStateException("Nothing was done within " + timeout, late);
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
