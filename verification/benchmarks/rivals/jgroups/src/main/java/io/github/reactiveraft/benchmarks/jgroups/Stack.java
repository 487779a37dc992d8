package io.github.reactiveraft.benchmarks.jgroups;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FD_SOCK;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;

/** The protocol stack of members and clients: the one that jgroups-raft ships for UDP, but with TCP. */
final class Stack {

    private static final long CREDITS = 10_000_000;

    private Stack() {}

    /**
     * Creates a channel that is not connected yet. It is a member if its Raft id is in the list of members, otherwise a
     * client.
     */
    static JChannel channel(RAFT raft, List<String> addresses, InetSocketAddress own, Duration electionTimeout)
            throws Exception {
        // Otherwise every larger write would wait for 40 ms.
        TCP tcp = new TCP();
        tcp.tcpNodelay(true).setBindAddress(own.getAddress()).setBindPort(own.getPort());
        tcp.setPortRange(0);
        TCPPING discovery = new TCPPING();
        discovery.setInitialHosts(addresses.stream().map(Stack::socketAddress).toList());
        discovery.setPortRange(0);
        FD_ALL3 heartbeats = new FD_ALL3();
        VERIFY_SUSPECT verification = new VERIFY_SUSPECT();
        ELECTION election = new ELECTION();
        if (!electionTimeout.isZero()) {
            // A leader counts as lost when its connection has ended and it sends nothing for this time.
            long millis = electionTimeout.toMillis();
            heartbeats.setTimeout(2 * millis).setInterval(Math.max(1, millis / 5));
            verification.setTimeout(millis);
            election.voteTimeout(millis);
        }
        raft.members(names(addresses.size()));
        JChannel channel = new JChannel(
                tcp,
                discovery,
                // Members that start at the same time may create separate groups. By default, they merge only
                // after 30 s.
                new MERGE3().setMinInterval(1_000).setMaxInterval(3_000),
                new FD_SOCK(),
                heartbeats,
                verification,
                new NAKACK2().useMcastXmit(false),
                new UNICAST3(),
                new STABLE(),
                new NO_DUPES(),
                new GMS().printLocalAddress(false),
                new UFC().setMaxCredits(CREDITS),
                new MFC().setMaxCredits(CREDITS),
                new FRAG4(),
                election,
                raft,
                new REDIRECT());
        // It would answer requests from the network over multicast.
        tcp.getDiagnosticsHandler().setEnabled(false);
        return channel;
    }

    static InetSocketAddress socketAddress(String address) {
        int colon = address.lastIndexOf(':');
        return new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    static String nameOf(int member) {
        return "n" + member;
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(Stack::nameOf).toList();
    }
}
