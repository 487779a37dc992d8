package io.github.reactiveraft.benchmarks.results;

/**
 * A point of a series in which one thing grows.
 *
 * @param series what grows: log, members, payload, watchers or sessions
 * @param size its size: entries, members, bytes, watchers or sessions
 * @param sample the measurement
 */
public record Growth(String series, long size, Sample sample) {}
