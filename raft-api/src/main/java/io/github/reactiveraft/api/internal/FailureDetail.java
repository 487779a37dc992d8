package io.github.reactiveraft.api.internal;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A value that an exception carries as a suppressed one. So released exceptions keep their classes, constructors,
 * messages and causes.
 */
public final class FailureDetail extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Object value;

    private FailureDetail(Object value) {
        super(value.toString(), null, false, false);
        this.value = value;
    }

    /** Adds the value to a new exception, and returns that exception. */
    public static <T extends Throwable> T attach(T failure, Object value) {
        failure.addSuppressed(new FailureDetail(value));
        return failure;
    }

    /** The first value of this type that the exception itself carries. */
    public static <V> Optional<V> find(Throwable failure, Class<V> type) {
        return Stream.of(failure.getSuppressed())
                .filter(each -> each instanceof FailureDetail detail && type.isInstance(detail.value))
                .map(each -> type.cast(((FailureDetail) each).value))
                .findFirst();
    }
}
