package io.github.reactiveraft.benchmarks.jraft;

/** A read for any member. */
record SumRequest() {}
