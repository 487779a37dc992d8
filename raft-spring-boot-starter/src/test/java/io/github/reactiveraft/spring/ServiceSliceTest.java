package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.RaftCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

/** The beans of a service in virtual time. */
@RaftTest
class ServiceSliceTest {

    @Autowired
    RaftCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;

    @Autowired
    ServiceClient stock;

    @Autowired
    ServerSentEvents events;

    @Configuration(proxyBeanMethods = false)
    @Import(Stock.class)
    static class Application {}

    @Test
    void eventsResumeAfterTheLeaderCrashes() {
        List<ServerSentEvent<String>> first = receive(events.events(Stock.Added.class, new HttpHeaders()));
        assertThat(first.get(1).data()).as("Firefox keeps an id only with data").isEmpty();
        add("tea");
        cluster.crash(cluster.leader());
        add("rice");

        var resumed = receive(events.events(
                Stock.Added.class, after(requireNonNull(first.get(1).id()))));

        assertThat(resumed)
                .map(ServerSentEvent::data)
                .containsExactly(null, "{\"item\":\"tea\"}", "{\"item\":\"rice\"}");
    }

    @Test
    void lostPositionIsReportedAndCleared() {
        List<ServerSentEvent<String>> received = receive(events.events(Stock.Added.class, after("unknown")));

        add("tea");

        assertThat(received).map(ServerSentEvent::event).containsExactly(null, "gap", "position", null);
        assertThat(received.get(1).id()).isEmpty();
        assertThat(received.get(3).data()).contains("tea");
    }

    @Test
    void idleStreamHasHeartbeatsThatKeepItsPosition() {
        List<ServerSentEvent<String>> received = receive(events.follow(Stock.COUNTS, Range.all(), new HttpHeaders()));
        received.clear();

        cluster.advance(Duration.ofSeconds(30));

        assertThat(received).hasSize(2).allMatch(event -> event.comment() != null && event.id() == null);
    }

    @Test
    void errorEndsTheStreamWithAnEvent() {
        Table<String, String> undeclared = Table.of("undeclared", String.class, String.class);

        StepVerifier.create(events.follow(undeclared, Range.all(), new HttpHeaders()))
                .expectNextCount(1)
                .expectNextMatches(event -> "failure".equals(event.event()))
                .verifyComplete();
    }

    @Test
    void shutdownEndsAStreamThatWaitsForALeader() {
        Sinks.Empty<Void> shutdown = Sinks.empty();
        List<Boolean> ends = new ArrayList<>();
        cluster.nodes().forEach(cluster::crash);
        receive(new ServerSentEvents(stock, new WebJson(List::of), cluster.scheduler(), shutdown.asMono())
                .follow(Stock.COUNTS, Range.all(), new HttpHeaders())
                .doOnComplete(() -> ends.add(true)));
        assertThat(ends).isEmpty();

        shutdown.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);

        assertThat(ends).hasSize(1);
    }

    private void add(String item) {
        stock.submit(new Stock.Add(item, 1, 1)).block();
        cluster.advance(Duration.ofSeconds(1));
    }

    private List<ServerSentEvent<String>> receive(Flux<ServerSentEvent<String>> stream) {
        List<ServerSentEvent<String>> received = new ArrayList<>();
        stream.subscribe(received::add);
        cluster.advance(Duration.ofSeconds(3));
        return received;
    }

    private static HttpHeaders after(String position) {
        HttpHeaders headers = new HttpHeaders();
        headers.set("Last-Event-ID", position);
        return headers;
    }
}
