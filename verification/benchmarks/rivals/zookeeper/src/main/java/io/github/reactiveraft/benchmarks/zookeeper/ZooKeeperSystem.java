package io.github.reactiveraft.benchmarks.zookeeper;

import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.LockClient;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.jspecify.annotations.Nullable;

/** ZooKeeper with its defaults, which include fsync, except where they would hold up many clients. */
final class ZooKeeperSystem implements MeasuredSystem<RunningMember, LockClient> {

    @Override
    public RunningMember serve(MemberSpec member) throws Exception {
        // It would listen on all interfaces.
        System.setProperty("zookeeper.admin.enableServer", "false");
        // By default, the servers stop reading at 1,000 requests under way.
        System.setProperty("zookeeper.globalOutstandingLimit", "100000");
        // The parent node of each lock stays from the warm-up on, so that no measured call creates or deletes one.
        System.setProperty("znode.container.checkIntervalMs", Integer.toString(Integer.MAX_VALUE));
        Files.writeString(member.directory().resolve("myid"), Integer.toString(member.number() + 1));
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(settings(member));
        Server server = new Server();
        Daemons.named("zookeeper").newThread(() -> server.run(config)).start();
        return server;
    }

    private static Properties settings(MemberSpec member) {
        Properties settings = new Properties();
        settings.setProperty("dataDir", member.directory().toString());
        // As in zoo_sample.cfg.
        settings.setProperty("tickTime", "2000");
        settings.setProperty("initLimit", "10");
        settings.setProperty("syncLimit", "5");
        // All clients come from one address, which gets 60 connections by default.
        settings.setProperty("maxClientCnxns", "0");
        settings.setProperty("standaloneEnabled", "false");
        for (int i = 0; i < member.addresses().size(); i++) {
            String forClients = member.addresses().get(i);
            URI at = URI.create("tcp://" + forClients);
            settings.setProperty(
                    "server." + (i + 1),
                    at.getHost() + ":" + (at.getPort() + 1) + ":" + (at.getPort() + 2) + ";" + forClients);
        }
        return settings;
    }

    @Override
    public LockClient connect(ClientSpec client) {
        return new CuratorClient(client.addresses());
    }

    private static final class Server extends QuorumPeerMain implements RunningMember {

        private final QuorumPeer peer = new QuorumPeer();
        private volatile @Nullable Exception failure;

        Server() throws IOException {}

        @Override
        protected QuorumPeer getQuorumPeer() {
            return peer;
        }

        void run(QuorumPeerConfig config) {
            try {
                runFromConfig(config);
            } catch (Exception stopped) {
                failure = stopped;
            }
        }

        @Override
        public boolean isLeader() {
            if (failure != null) {
                throw new IllegalStateException("ZooKeeper has stopped: " + failure, failure);
            }
            return peer.getPeerState() == QuorumPeer.ServerState.LEADING
                    && peer.getZabState() == QuorumPeer.ZabState.BROADCAST;
        }
    }
}
