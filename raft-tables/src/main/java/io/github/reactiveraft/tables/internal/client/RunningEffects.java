package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.ContextView;

/**
 * The effects that are running in one process. A command with the id of one of them belongs to that delivery, also if a
 * {@code block()} or a future has cut it off from the effect's Reactor context. For any thread.
 */
public final class RunningEffects {

    private static final Logger LOG = LoggerFactory.getLogger(RunningEffects.class);

    /** The instance of the real process. It is static, as nothing else links a worker to another service's client. */
    private static final RunningEffects OF_THIS_PROCESS = new RunningEffects();

    private final Map<Long, List<EffectContext>> byEventNumber = new ConcurrentHashMap<>();
    final EffectThreads threads = new EffectThreads();

    /** The workers of this process that are running or handing over. */
    final List<ConsumerWorker<?>> workers = new CopyOnWriteArrayList<>();

    private volatile boolean hasWarned;

    /** Sets how many blocking calls the real process runs at a time. */
    public static void limitThreads(int threadCount) {
        OF_THIS_PROCESS.threads.limit(threadCount);
    }

    /** Whether a subscriber is a worker or one of its effects, wherever that worker was started. */
    public static boolean isOfWorker(ContextView subscriber) {
        return subscriber.hasKey(ConsumerWorker.class);
    }

    /** Whether a command that is subscribed to now belongs to an effect: by its context, its thread or its key. */
    public static boolean ownsCommand(ContextView subscriber, Optional<String> key) {
        return subscriber.hasKey(EffectContext.class)
                || EffectThreads.ofThisThread() != null
                || key.map(OF_THIS_PROCESS::find).isPresent();
    }

    /** The instance of the real or simulated process in which a client with this scheduler runs. */
    static RunningEffects of(Scheduler timers) {
        return timers instanceof SkippingScheduler simulated ? simulated.runningEffects() : OF_THIS_PROCESS;
    }

    void add(EffectContext effect) {
        DeliveryKey id = DeliveryKey.parse(effect.id());
        if (id != null) {
            byEventNumber.merge(
                    id.number(),
                    List.of(effect),
                    (others, own) ->
                            Stream.concat(others.stream(), own.stream()).toList());
        }
    }

    void remove(EffectContext effect) {
        DeliveryKey id = DeliveryKey.parse(effect.id());
        if (id != null) {
            byEventNumber.computeIfPresent(id.number(), (number, all) -> {
                List<EffectContext> others =
                        all.stream().filter(other -> !other.equals(effect)).toList();
                return others.isEmpty() ? null : others;
            });
        }
    }

    /** Warns once of a key with a prefix before a delivery's id. It is not refused, as only a long outage harms it. */
    void warnIfIdIsHidden(String key) {
        if (!byEventNumber.isEmpty() && !hasWarned && DeliveryKey.isHiddenIn(key)) {
            hasWarned = true;
            LOG.warn("An idempotency key has a prefix before the id of a delivery. It expires like any other key, so"
                    + " its command can run twice after a long outage. Let the keys of effects begin with"
                    + " delivery.id(), and change them only while no events wait");
        }
    }

    /** The effect whose delivery's id is in this idempotency key. */
    @Nullable
    EffectContext find(String key) {
        DeliveryKey id = byEventNumber.isEmpty() ? null : DeliveryKey.parse(key);
        return id == null
                ? null
                : byEventNumber.getOrDefault(id.number(), List.of()).stream()
                        .filter(effect -> effect.isIn(key))
                        .findFirst()
                        .orElse(null);
    }
}
