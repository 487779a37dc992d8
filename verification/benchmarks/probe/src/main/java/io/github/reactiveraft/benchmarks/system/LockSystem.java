package io.github.reactiveraft.benchmarks.system;

import java.util.List;

/** A lock service to be measured; found by {@link java.util.ServiceLoader}. */
public interface LockSystem extends ServedSystem {

    /** Makes a client that shares neither its session nor a connection with another. */
    LockClient connect(List<String> addresses);
}
