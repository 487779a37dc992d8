package io.github.reactiveraft.system.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.members.FreePorts;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** A client in another process changes the members of a real cluster, and outlives the only one that it was told. */
class RemoteMembersTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<String> addresses =
            FreePorts.after(17_400, 4).stream().map(port -> "127.0.0.1:" + port).toList();
    private final Deque<Mono<Void>> closing = new ArrayDeque<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        closing.forEach(close -> close.block(LIMIT));
    }

    private String address(int number) {
        return addresses.get(number - 1);
    }

    private RaftNode<Long, String, Long> start(int number) {
        String name = "n" + number;
        RSocketRaftTransport transport = RSocketRaftTransport.listening(address(number));
        RaftNode<Long, String, Long> node = RaftServer.of(
                        new Tally(),
                        RaftSettings.of(
                                number == 1
                                        ? s -> s.cluster("tally").node(name).members(name)
                                        : s -> s.cluster("tally").node(name).joining()))
                .transport(number == 1 ? transport : transport.peer("n1", address(1)))
                .directory(directory.resolve(name))
                .start()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(node.close());
        return node;
    }

    @Test
    void clusterGrowsAndReplacesItsInitialMember() {
        RaftNode<Long, String, Long> initialMember = start(1);
        for (int number = 2; number <= 4; number++) {
            start(number);
        }
        RaftClient<Long, String, Long> client = RSocketRaftClient.of(new Tally(), "tally")
                .seeds(address(1))
                .connect()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(client.close());
        Members three = Members.of("n1", "n2", "n3").at("n2", address(2)).at("n3", address(3));

        assertThat(client.submit(5L)
                        .thenMany(client.admin().changeMembers(three))
                        .collectList()
                        .block(LIMIT))
                .extracting(MemberStep::toString)
                .contains("n2 votes now", "n3 votes now");
        assertThat(client.admin().memberStatuses().block(LIMIT)).hasSize(3).allMatch(MemberStatus::isReachable);
        assertThat(client.admin()
                        .members()
                        .flatMapMany(now -> client.admin()
                                .changeMembers(now.without("n1").with("n4").at("n4", address(4))))
                        .collectList()
                        .block(LIMIT))
                .extracting(MemberStep::toString)
                .contains("n4 votes now", "n1 was removed");
        initialMember.close().block(LIMIT);

        assertThat(client.submit(1L).block(LIMIT)).isEqualTo(6);
        assertThat(client.admin().members().block(LIMIT)).hasToString("[n2, n3, n4]");
    }
}
