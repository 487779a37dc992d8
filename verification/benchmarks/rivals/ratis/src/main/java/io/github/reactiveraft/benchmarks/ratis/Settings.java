package io.github.reactiveraft.benchmarks.ratis;

import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Settings of Ratis that differ from its defaults. */
final class Settings {

    private Settings() {}

    static RaftProperties of(MemberSpec member) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(member.directory().toAbsolutePath().toFile()));
        GrpcConfigKeys.Server.setPort(
                properties, URI.create("tcp://" + member.address()).getPort());
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        // Otherwise every commit would write and sync one more entry.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // So that the number of pending requests never slows it down.
        RaftServerConfigKeys.Write.setElementLimit(properties, 65_536);
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("256MB"));
        RaftServerConfigKeys.Log.setQueueElementLimit(properties, 65_536);
        Duration shortest = member.electionTimeout();
        if (!shortest.isZero()) {
            RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(shortest));
            RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(shortest.multipliedBy(2)));
        }
        return properties;
    }

    static RaftProperties of(ClientSpec client) {
        RaftProperties properties = new RaftProperties();
        // With more requests, the caller would block.
        RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, Math.max(100, 2 * client.inFlight()));
        // By default, it would repeat all requests after 3 s, and slow down the members even more.
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.valueOf(10, TimeUnit.SECONDS));
        return properties;
    }

    private static TimeDuration millis(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
