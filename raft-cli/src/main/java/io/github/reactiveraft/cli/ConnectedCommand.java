package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.report.ReportingCommand;
import java.time.Duration;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;

/** Connects to a running cluster, and closes the connection in the end. */
abstract class ConnectedCommand extends ReportingCommand {

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    final Duration timeout() {
        return connection.timeout();
    }

    /** Returns the exit code of the work. */
    final <C, Q, R> int connected(Codecs<C, Q, R> codecs, ToIntFunction<RaftClient<C, Q, R>> work) {
        RaftClient<C, Q, R> client = await(connection
                .client(codecs, program(RaftApp.class), this::tell)
                .connect()
                .onErrorMap(
                        RaftException.Fatal.class,
                        unusable -> new IllegalArgumentException(unusable.getMessage(), unusable)));
        try {
            return work.applyAsInt(client);
        } catch (RaftException.Unavailable failure) {
            if (String.valueOf(failure.getMessage()).contains("is a host, and knows no group")) {
                throw new IllegalArgumentException(
                        "These are hosts, and they know no group " + connection.group()
                                + ": name a group or shard with --group. A shard is named like orders.0of4. 'raft groups' lists them, and 'raft hosts' shows the hosts",
                        failure);
            }
            throw failure;
        } finally {
            client.close().block();
        }
    }
}
