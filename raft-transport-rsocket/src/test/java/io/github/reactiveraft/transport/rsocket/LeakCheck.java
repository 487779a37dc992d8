package io.github.reactiveraft.transport.rsocket;

import io.netty.buffer.AbstractByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.ResourceLeakDetector;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Fails every test class after which a Netty buffer has leaked, whichever code leaked it. A service file registers it
 * for all classes; other modules get it with this module's test jar.
 *
 * <p>Netty detects a leak when the buffer is garbage-collected, and reports it at the next allocation: so this check
 * collects and allocates. Collecting is slow, and needless if all buffers have been released.
 */
public final class LeakCheck implements BeforeAllCallback, AfterAllCallback {

    private static final Namespace NAMESPACE = Namespace.create(LeakCheck.class);
    private static final int ATTEMPTS = 100;

    /** One more than needed: the collector may enqueue the canary before buffers that leaked earlier. */
    private static final int ROUNDS = 2;

    private static final Set<?> UNRELEASED = unreleased();

    private final Queue<String> reports = new ConcurrentLinkedQueue<>();

    /** Registers Netty's only leak listener. */
    @Override
    public void beforeAll(ExtensionContext context) {
        ofThisRun(context).listen();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        boolean isNested = context.getTestClass().map(Class::isMemberClass).orElse(false);
        List<String> leaks = isNested ? List.of() : ofThisRun(context).leaks();
        if (!leaks.isEmpty()) {
            throw new AssertionError(
                    "Buffers leaked in or before " + context.getDisplayName() + ":\n" + String.join("\n", leaks));
        }
    }

    /** Netty's live set of the buffers that are neither released nor reported. It has no public view. */
    private static Set<?> unreleased() {
        try {
            Field detector = AbstractByteBuf.class.getDeclaredField("leakDetector");
            Field tracked = ResourceLeakDetector.class.getDeclaredField("allLeaks");
            detector.setAccessible(true);
            tracked.setAccessible(true);
            return (Set<?>) tracked.get(detector.get(null));
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("This version of Netty tracks its buffers elsewhere", changed);
        }
    }

    private static LeakCheck ofThisRun(ExtensionContext context) {
        return context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(LeakCheck.class, key -> new LeakCheck(), LeakCheck.class);
    }

    LeakCheck listen() {
        if (ResourceLeakDetector.getLevel() != ResourceLeakDetector.Level.PARANOID) {
            throw new AssertionError("Netty's leak detection is " + ResourceLeakDetector.getLevel()
                    + ": run the tests with -Dio.netty.leakDetection.level=paranoid");
        }
        ByteBufUtil.setLeakListener((type, records) -> reports.add(type + " " + records));
        return this;
    }

    /** Makes Netty report all leaks so far, and returns them. */
    List<String> leaks() {
        for (int i = 0; i < ROUNDS && !UNRELEASED.isEmpty(); i++) {
            collect();
            ByteBufAllocator.DEFAULT.buffer(16).release();
        }
        List<String> leaks = List.copyOf(reports);
        reports.removeAll(leaks);
        return leaks;
    }

    /** Collects garbage until a new unreachable object is found, so everything that leaked before has been, too. */
    @SuppressWarnings("ReferenceEquality")
    private static void collect() {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> canary = new WeakReference<>(new Object(), queue);
        try {
            for (int i = 0; i < ATTEMPTS; i++) {
                System.gc();
                if (queue.remove(100) == canary) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new AssertionError("Unreachable objects are not found: is System.gc() disabled?");
    }
}
