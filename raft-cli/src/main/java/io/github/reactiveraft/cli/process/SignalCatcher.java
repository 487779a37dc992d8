package io.github.reactiveraft.cli.process;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/**
 * Catches the signals that would end this process, until it is closed. A shutdown hook could neither tell them apart
 * nor go on if the command ignores one. The JDK keeps {@code sun.misc.Signal} for this (JEP 260); it is called by
 * reflection, because the compiler's warning about it cannot be turned off.
 */
public final class SignalCatcher implements AutoCloseable {

    /** More signals than this do not come while a command starts. */
    private static final int KEPT = 16;

    private final Sinks.Many<Kind> received = Sinks.many().replay().limit(KEPT);
    private final Map<Kind, Object> formerHandlers = new EnumMap<>(Kind.class);
    private volatile @Nullable Kind latest;

    /** The signals that are caught. */
    public enum Kind {
        HUP(1),
        INT(2),
        TERM(15);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** That of a process which the signal has ended. */
        public int exitCode() {
            return 128 + number;
        }
    }

    /** Begins to catch them. One that the system lacks, or that the JVM may not catch, keeps its usual effect. */
    public SignalCatcher(Consumer<String> warnings) {
        for (Kind kind : Kind.values()) {
            try {
                formerHandlers.put(kind, handle(kind, handler(kind)));
            } catch (ReflectiveOperationException unavailable) {
                warnings.accept("SIG" + kind + " cannot be passed on here: "
                        + Objects.requireNonNullElse(unavailable.getCause(), unavailable));
            }
        }
    }

    /** Those that have come so far, and then the later ones. */
    public Flux<Kind> received() {
        return received.asFlux();
    }

    /** Null if none has come. */
    public @Nullable Kind latest() {
        return latest;
    }

    private Object handler(Kind kind) throws ReflectiveOperationException {
        MethodHandle emit = MethodHandles.lookup()
                .findVirtual(SignalCatcher.class, "emit", MethodType.methodType(void.class, Kind.class, Object.class));
        return MethodHandleProxies.asInterfaceInstance(
                Class.forName("sun.misc.SignalHandler"), MethodHandles.insertArguments(emit, 0, this, kind));
    }

    /** Each signal comes on a thread of its own. */
    @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // The handler calls it, with the JDK's object for the signal.
    private synchronized void emit(Kind kind, Object signal) {
        latest = kind;
        received.emitNext(kind, Sinks.EmitFailureHandler.FAIL_FAST);
    }

    /** Returns the former handler. */
    private static Object handle(Kind kind, Object handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        return signal.getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
                .invoke(null, signal.getConstructor(String.class).newInstance(kind.name()), handler);
    }

    @Override
    public void close() {
        formerHandlers.forEach((kind, former) -> {
            try {
                handle(kind, former);
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException("The handler of SIG" + kind + " was replaced the same way", impossible);
            }
        });
    }
}
