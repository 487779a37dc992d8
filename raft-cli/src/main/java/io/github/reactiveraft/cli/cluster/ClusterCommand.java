package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.connection.ConnectedCommand;

/** Works with one group, whatever its state machine is. */
abstract class ClusterCommand extends ConnectedCommand {

    /** Does the work, and returns the exit code. */
    abstract int run(RaftClient<?, ?, byte[]> client);

    @Override
    protected final int run() {
        return withOneGroup(this::run);
    }
}
