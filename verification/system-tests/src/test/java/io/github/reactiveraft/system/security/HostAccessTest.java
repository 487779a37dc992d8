package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Authorizer.Access;
import io.github.reactiveraft.transport.rsocket.Caller;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** What a client may do with each group of a host. */
class HostAccessTest extends SecuredFixture {
    @Test
    void clientWritesItsOwnGroupButNeitherAnotherNorTheCatalog() {
        RSocketRaftTransport transport = listening().tls(guide.tls("n1")).authorizer(new Authorizer() {
            @Override
            public boolean allows(Caller caller, Access access) {
                return access != Access.ADMIN;
            }

            @Override
            public boolean hides(Caller caller, String group) {
                return group.startsWith("secret");
            }

            @Override
            public Optional<String> refusal(Caller caller, Request request) {
                return request.group().filter("other"::equals).or(() -> Authorizer.super.refusal(caller, request));
            }
        });
        RaftHost host = HostServer.of(
                        RaftSettings.of(s -> s.cluster("tally").node("n1").members("n1")))
                .kind("tally", group -> new Tally())
                .transport(transport)
                .directory(guide.file("data"))
                .start()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(host.close());
        Flux.just("own", "other", "secret")
                .flatMap(name ->
                        host.admin().createGroup(GroupSpec.of(name, "tally").withReplicas(1)))
                .blockLast(LIMIT);
        HostClient client = clientOf(transport)
                .tls(guide.tls("admin"))
                .connectToHosts()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(client.close());

        assertThat(client.group("own", new Tally()).submit(5L).block(LIMIT)).isEqualTo(5);
        assertDenied(client.group("other", new Tally()).submit(5L), RaftException.Denied.Reason.FORBIDDEN);
        assertDenied(client.group("other", new Tally()).watch(1), RaftException.Denied.Reason.FORBIDDEN);
        for (String hidden : List.of("secret", "secret-that-does-not-exist")) {
            assertDenied(client.group(hidden, new Tally()).submit(5L), RaftException.Denied.Reason.FORBIDDEN);
        }
        assertDenied(client.admin().deleteGroup("own"), RaftException.Denied.Reason.FORBIDDEN);
        assertThat(host.group("other", new Tally()).submit(1L).block(LIMIT)).isEqualTo(1);
    }
}
