package io.github.reactiveraft.benchmarks.jraft;

/** A command for the leader. */
final class AddRequest {

    private final byte[] command;

    /** @param command must not change any more */
    AddRequest(byte[] command) {
        this.command = command;
    }

    byte[] command() {
        return command;
    }
}
