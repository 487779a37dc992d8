package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.cli.RaftApp;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Caller;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Erasures by a caller who has no rights beyond the group {@code own}, which runs on the first of two hosts. */
class EraseAccessTest extends SecuredFixture {

    private volatile boolean mayListGroups;
    private String address = "";

    private final Authorizer ofOwnGroup = new Authorizer() {
        @Override
        public boolean allows(Caller caller, Access access) {
            return mayListGroups && access == Access.READ;
        }

        @Override
        public Optional<String> refusal(Caller caller, Request request) {
            return request.group().equals(Optional.of("own")) && request.access() != Access.WRITE
                    ? Optional.empty()
                    : Authorizer.super.refusal(caller, request);
        }
    };

    @BeforeEach
    void createGroups() {
        RSocketRaftTransport first = listening().tls(guide.tls("n1")).authorizer(ofOwnGroup);
        RaftHost host =
                host(first, RaftSettings.of(s -> s.cluster("tally").node("n1").members("n1")));
        address = first.address();
        RSocketRaftTransport second =
                listening().tls(guide.tls("n2")).authorizer(ofOwnGroup).peer("n1", address);
        host(second, RaftSettings.of(s -> s.cluster("tally").node("n2").joining()));
        host.admin().addHost(NodeId.of("n2"), second.address()).blockLast(LIMIT);
        for (String name : List.of("own", "other")) {
            host.admin()
                    .createGroup(GroupSpec.of(name, "tally").withHosts("n1"))
                    .block(LIMIT);
        }
    }

    @Test
    void rightsOnAGroupEraseItOnAllHosts() throws IOException {
        assertThat(raft("erase --group own")).startsWith("0 ").contains("own: n1 has erased");

        Path restored = Files.createDirectories(guide.file("data-n2/import/own"));
        try (Stream<Path> all = Files.list(guide.file("data-n1/groups"))) {
            Path replica = all.filter(path -> path.getFileName().toString().startsWith("own"))
                    .findFirst()
                    .orElseThrow();
            Files.copy(replica.resolve("identity"), restored.resolve("identity"));
        }
        assertThat(raft("erase --group own")).startsWith("1 ").contains(restored.toString());
    }

    @Test
    void whatIsDeniedFailsTheCommandButNotTheRestOfIt() {
        assertThat(raft("erase --group other")).startsWith("4 ").doesNotContain("has erased");
        assertThat(raft("erase")).startsWith("4 ").doesNotContain("has erased");

        mayListGroups = true;

        assertThat(raft("erase --group own")).startsWith("0 ");
        assertThat(raft("erase"))
                .startsWith("4 ")
                .contains("own: n1 has erased", "has no ADMIN access", "were deleted takes ADMIN on _hosts");
    }

    private RaftHost host(RSocketRaftTransport transport, RaftSettings settings) {
        RaftHost host = HostServer.of(settings)
                .kind("tally", group -> new Tally())
                .transport(transport)
                .directory(guide.file("data-" + settings.node()))
                .warmUp(false)
                .start()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(host.close());
        return host;
    }

    /** The exit code, and all that was printed. */
    private String raft(String line) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String[] arguments = Stream.concat(
                        Stream.of(line.split(" ")),
                        Stream.of("--cluster", "tally", "--seeds", address, "--tls", guide.file("admin") + ""))
                .toArray(String[]::new);
        return new CommandLine(RaftApp.class).setOut(out).setErr(out).execute(arguments) + " " + text;
    }
}
