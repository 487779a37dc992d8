package io.github.reactiveraft.examples.counter.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

@Tag("slow")
class MemberRoutesTest extends RoutesFixture {

    private static final NodeId N4 = NodeId.of("n4");
    private static final String REPLACE = "/cluster/members?set=n1,n2,n4=h4:7004";

    @Override
    Mono<CounterDoor.Open> open(CounterDoor closed) {
        return closed.open(node);
    }

    private static MemberStatus member(String name, long lastIndex) {
        NodeId id = NodeId.of(name);
        RaftStatus status = new RaftStatus(id, Role.FOLLOWER, 1, Optional.empty(), lastIndex, 0, 0);
        return new MemberStatus(id, name + ":7000", Optional.of(status));
    }

    @Test
    void stepsAreToldAsTheyHappenAndTheClusterShowsTheTargetMeanwhile() throws Exception {
        Sinks.Many<MemberStep> steps = Sinks.many().unicast().onBackpressureBuffer();
        node.stepWith(steps.asFlux());
        node.members(member("n1", 80), member("n3", 80), member("n4", 20));
        steps.tryEmitNext(new MemberStep(N4, Kind.ADDED, 0));
        try (RawClient raw = RawClient.to(server.address())) {
            raw.send("PUT " + REPLACE + " HTTP/1.1\r\nHost: test\r\n\r\n");
            assertThat(raw.lineStartingWith("data:"))
                    .isEqualTo("data: {\"member\":\"n4\",\"kind\":\"ADDED\",\"percent\":0,"
                            + "\"text\":\"n4 was added as a learner\"}");

            assertThat(ask("GET", "/cluster").body())
                    .contains("\"id\":\"n1\"", "\"vote\":\"VOTER\"", "\"vote\":\"LEARNER\"", "\"vote\":\"NONE\"")
                    .endsWith("\"change\":{\"voters\":[\"n1\",\"n2\",\"n4\"],\"learners\":[],\"percent\":25}}");

            steps.tryEmitComplete();
            assertThat(raw.lineStartingWith("event:")).isEqualTo("event: done");
            assertThat(raw.lineStartingWith("event:")).isNull();
        }
        assertThat(ask("GET", "/cluster").body()).endsWith("\"change\":null}");
        assertThat(node.wanted())
                .contains(Members.of("n1", "n2", "n4").at("n2", "h2:7002").at("n4", "h4:7004"));
    }

    @Test
    void refusedChangeHasAStatusAndOneThatFailsLaterALastEvent() throws Exception {
        node.stepWith(Flux.error(new RaftException.Rejected("n4 does not answer", null)));
        HttpResponse<String> refused = ask("PUT", REPLACE);
        node.stepWith(Flux.just(new MemberStep(N4, Kind.ADDED, 0))
                .concatWith(Flux.error(new RaftException.Unavailable("replaced"))));
        HttpResponse<String> failed = ask("PUT", REPLACE);

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).isEqualTo("{\"error\":\"rejected\",\"message\":\"n4 does not answer\"}");
        assertThat(failed.statusCode()).isEqualTo(200);
        assertThat(failed.body())
                .endsWith("event: failed\ndata: {\"error\":\"unavailable\",\"message\":\"replaced\"}\n\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | Missing 'set'",
                "?set= | Missing 'set'",
                "?set=n1&x=1 | takes only set and learners",
                "?set=n1&set=n2 | 2 times",
                "?set=n1,,n2 | No member can be called ''",
                "?set=n1,n1 | named twice",
                "?set=n1&learners=n1 | cannot vote and be a learner",
                "?set=n1,n4=h4 | write host:port",
                "?set=n1,n4=h4:0 | no port",
                "?set=n1,n4 | n4 is no member yet: write its address",
                "?set=n4=h4:7004 | name all members, not only the new ones"
            })
    void whatCannotBeMeantIsRefusedBeforeTheNodeIsAskedForIt(String query, String reason) throws Exception {
        HttpResponse<String> response = ask("PUT", "/cluster/members" + query);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).startsWith("{\"error\":\"bad request\",").contains(reason);
        assertThat(node.wanted()).isEmpty();
    }

    @Test
    void pageOfAnotherOriginChangesNothing() throws Exception {
        assertThat(ask("PUT", REPLACE, "Origin", "http://evil.example").statusCode())
                .isEqualTo(403);
        assertThat(node.wanted()).isEmpty();
    }

    @Test
    void planIsToldAndNotCarriedOut() throws Exception {
        HttpResponse<String> response = ask("GET", "/cluster/members/plan?set=n1,n2&learners=n3");

        assertThat(response.body())
                .isEqualTo("{\"steps\":[{\"members\":\"[n1, n2], learners [n3]\",\"failures\":1,"
                        + "\"text\":\"[n1, n2], learners [n3]: survives 1 failure\"}]}");
        assertThat(node.wanted()).isEmpty();
    }
}
