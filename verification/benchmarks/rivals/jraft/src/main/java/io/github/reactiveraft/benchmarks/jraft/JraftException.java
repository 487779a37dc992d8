package io.github.reactiveraft.benchmarks.jraft;

import com.alipay.sofa.jraft.Status;

/** A call failed, or its outcome is unknown. */
final class JraftException extends RuntimeException {

    JraftException(Status status) {
        this(status.toString());
    }

    JraftException(String message) {
        super(message);
    }
}
