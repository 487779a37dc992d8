package io.github.reactiveraft.benchmarks.jraft;

import com.alipay.sofa.jraft.Closure;

/** Waits for one command to be applied. */
abstract class Adding implements Closure {

    private long sum;

    final void sum(long value) {
        sum = value;
    }

    /** The sum after the command; valid only after success. */
    final long sum() {
        return sum;
    }
}
