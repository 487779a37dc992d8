package io.github.reactiveraft.examples.quickstart;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.util.stream.Stream;

/** Counts on three nodes that talk over RSocket, stops the leader, and counts on. */
public final class CounterApp {

    // snippet: counter
    /** Every node applies the same commands in the same order, so all of them have the same value. */
    public static final class Counter extends SimpleStateMachine<Long, Long, String, Long> {

        public Counter() {
            // The initial state and its codec; then the codecs of commands, queries and results.
            super(0L, Codec.int64(), Codecs.of(Codec.int64(), Codec.utf8(), Codec.int64()));
        }

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            return update(state() + delta);
        }

        @Override
        public Long query(String query) {
            return state();
        }
    }
    // end

    public static void main(String[] arguments) {
        var nodes = Stream.of(1, 2, 3).map(CounterApp::start).toList();
        System.out.println("Counted to " + nodes.get(0).submit(1L).block());

        var leaders = nodes.stream().filter(node -> node.status().role() == Role.LEADER);
        var leader = leaders.findAny().orElseThrow();
        leader.close().block();
        System.out.println("Stopped the leader, " + leader.id());

        var survivor = nodes.get((nodes.indexOf(leader) + 1) % 3);
        System.out.println("Counted to " + survivor.submit(1L).block());
        nodes.forEach(node -> node.close().block());
    }

    private static RaftNode<Long, String, Long> start(int number) {
        String name = "n" + number;
        var settings = RaftSettings.of(s -> s.cluster("counter").node(name).members("n1", "n2", "n3"));
        var transport = RSocketRaftTransport.listening("127.0.0.1:1700" + number)
                .peer("n1", "127.0.0.1:17001")
                .peer("n2", "127.0.0.1:17002")
                .peer("n3", "127.0.0.1:17003");
        // In production, each node has its own process, and a directory(path) instead of this storage.
        var server = RaftServer.of(new Counter(), settings).transport(transport).storage(new MemoryStorage());
        return server.strictBootstrap().start().blockOptional().orElseThrow();
    }
}
