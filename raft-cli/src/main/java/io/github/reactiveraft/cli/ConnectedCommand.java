package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.cli.report.ReportingCommand;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Mixin;
import reactor.core.publisher.Mono;

/** Connects to a running cluster, and closes the connection in the end. */
abstract class ConnectedCommand extends ReportingCommand {

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    final Duration timeout() {
        return connection.timeout();
    }

    final String group() {
        return connection.group();
    }

    /** The names of the shards, if --group has the name that they share; otherwise none. */
    final List<String> shardsOfGroup() {
        if (group().equals("main") || group().contains(".")) {
            return List.of();
        }
        Mono<Placement> placement = Mono.usingWhen(
                connection.ofHosts(program(RaftApp.class), warning -> {}).connectToHosts(),
                hosts -> hosts.admin().placement(),
                HostClient::close);
        // These may be single nodes, or the caller may not list groups. The call itself then says what is wrong.
        return await(placement
                .flatMapIterable(now -> now.groups().values())
                .map(GroupStatus::spec)
                .filter(spec -> spec.name().equals(group()) && spec.shards() > 1)
                .next()
                .map(GroupSpec::groupNames)
                .onErrorComplete(
                        failure -> failure instanceof RaftException.Rejected || failure instanceof RaftException.Fatal)
                .defaultIfEmpty(List.of()));
    }

    /** Returns the exit code of the work. */
    final <C, Q, R> int connected(Codecs<C, Q, R> codecs, ToIntFunction<RaftClient<C, Q, R>> work) {
        return connected(group(), codecs, work);
    }

    final <C, Q, R> int connected(String group, Codecs<C, Q, R> codecs, ToIntFunction<RaftClient<C, Q, R>> work) {
        RaftClient<C, Q, R> client = await(connection
                .client(codecs, program(RaftApp.class), this::tell)
                .group(group)
                .connect()
                .onErrorMap(
                        RaftException.Fatal.class,
                        unusable -> new IllegalArgumentException(unusable.getMessage(), unusable)));
        try {
            return work.applyAsInt(client);
        } catch (RaftException.Unavailable failure) {
            if (String.valueOf(failure.getMessage()).contains("is a host, and knows no group")) {
                throw new IllegalArgumentException(
                        "These are hosts, and they know no group " + group
                                + ": name a group or shard with --group. A shard is named like orders.0of4. 'raft groups' lists them, and 'raft hosts' shows the hosts",
                        failure);
            }
            throw failure;
        } finally {
            client.close().block();
        }
    }
}
