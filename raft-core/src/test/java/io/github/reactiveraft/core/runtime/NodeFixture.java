package io.github.reactiveraft.core.runtime;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.RaftServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.test.StepVerifier;

/** A whole node, alone in its cluster unless said otherwise, in virtual time. */
class NodeFixture {

    final Bench bench = new Bench();
    final Wires wires = new Wires();
    final List<Object> heard = new ArrayList<>();
    Adder machine = new Adder();
    Scheduler io = bench.clock;
    String[] members = {"n1"};
    Wires.End server = wires.transport(N1);

    RaftNode<Long, Long, Long> lead() {
        RaftNode<Long, Long, Long> node = start();
        bench.pass(Words.MAX);
        assertThat(node.status().role()).isEqualTo(Role.LEADER);
        return node;
    }

    RaftNode<Long, Long, Long> start() {
        List<RaftNode<Long, Long, Long>> started = new ArrayList<>();
        server().start().subscribe(started::add, heard::add);
        assertThat(heard.stream().filter(Throwable.class::isInstance)).isEmpty();
        return started.get(0);
    }

    RaftNode<Long, Long, Long> startByHand(ManualScheduler disk) {
        List<RaftNode<Long, Long, Long>> started = new ArrayList<>();
        server().start().subscribe(started::add);
        disk.runAll();
        return started.get(0);
    }

    RaftServer<Long, Long, Long> server() {
        return RaftServer.of(machine, Words.settings(bench.limits, "n1", members))
                .transport(server)
                .storage(bench.storage)
                .schedulers(bench.loop, io)
                .time(bench.time)
                .random(bench.random);
    }

    static void close(RaftNode<Long, Long, Long> node) {
        StepVerifier.create(node.close()).verifyComplete();
    }

    Mono<RaftResponse> request(RaftRequest request) {
        return Mono.defer(() -> Objects.requireNonNull(server.handler()).handle(Words.sender(N2), request));
    }

    void hear(Mono<Long> answer) {
        answer.subscribe(heard::add, heard::add);
    }
}
