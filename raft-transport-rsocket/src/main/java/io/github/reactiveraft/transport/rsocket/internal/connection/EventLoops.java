package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpResources;

/** The Netty threads of a transport or client; the first one also runs its timers. */
public final class EventLoops {

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final LoopResources resources;
    private final EventLoop first;
    private final Scheduler scheduler;

    private final Mono<Void> disposeLater;

    /** Creates threads with this name prefix, which start when needed. */
    public static EventLoops own(String name, int count) {
        return LibraryVersions.linked(() -> new EventLoops(LoopResources.create(name, count, true)));
    }

    private EventLoops(LoopResources own) {
        this(
                own,
                own.onClient(true).next(),
                EventLoopScheduler::new,
                Mono.defer(() -> own.disposeLater(Duration.ZERO, SHUTDOWN_TIMEOUT)));
    }

    private EventLoops(
            LoopResources resources, EventLoop first, Function<EventLoop, Scheduler> timers, Mono<Void> disposeLater) {
        this.resources = resources;
        this.first = first;
        this.scheduler = timers.apply(first);
        this.disposeLater = disposeLater;
    }

    /**
     * Uses one of the threads that Reactor Netty shares among all TCP clients in this process, also those of other
     * libraries. There are as many as processors, however many clients, and they never end.
     */
    public static EventLoops shared() {
        return LibraryVersions.linked(() -> {
            LoopResources shared = TcpResources.get();
            EventLoop loop = shared.onClient(true).next();
            return new EventLoops(new SingleLoop(shared, loop), loop, EventLoopScheduler::new, Mono.empty());
        });
    }

    /**
     * Uses a loop that belongs to the caller, such as one in virtual time.
     *
     * @param resources has the loop, and creates the channels
     * @param timers runs tasks on the same thread, and has its clock
     */
    public static EventLoops of(LoopResources resources, Scheduler timers) {
        return new EventLoops(resources, resources.onClient(true).next(), loop -> timers, Mono.empty());
    }

    private record SingleLoop(LoopResources shared, EventLoop loop) implements LoopResources {

        @Override
        public EventLoopGroup onServer(boolean useNative) {
            return loop;
        }

        @Override
        public <C extends Channel> C onChannel(Class<C> type, EventLoopGroup group) {
            return shared.onChannel(type, shared.onClient(true));
        }

        @Override
        public <C extends Channel> Class<? extends C> onChannelClass(Class<C> type, EventLoopGroup group) {
            return shared.onChannelClass(type, shared.onClient(true));
        }
    }

    public LoopResources resources() {
        return resources;
    }

    public EventLoop first() {
        return first;
    }

    /** Runs tasks on {@link #first}. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** Ends the threads when their current work is done, unless they are shared. */
    public Mono<Void> disposeLater() {
        return disposeLater;
    }
}
