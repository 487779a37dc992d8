package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.examples.support.Guide;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Publisher;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Certificates for each test, and what it starts on 127.0.0.1. */
abstract class SecuredFixture {

    static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Logger TRANSPORT = (Logger) LoggerFactory.getLogger(Tls.class.getPackageName());

    @TempDir
    private static Path originals = Path.of("");

    final Deque<Mono<Void>> closing = new ArrayDeque<>();
    Guide guide = new Guide(Path.of(""));

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeAll
    static void makeCertificates() throws IOException {
        Guide.in(originals);
    }

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        guide = new Guide(directory);
        guide.run("cp -R '" + originals + "'/. .");
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        TRANSPORT.addAppender(log);
        TRANSPORT.setAdditive(false);
        TRANSPORT.setLevel(Level.INFO);
    }

    @AfterEach
    void stop() {
        closing.forEach(close -> close.block(LIMIT));
        TRANSPORT.detachAppender(log);
        TRANSPORT.setAdditive(true);
        TRANSPORT.setLevel(null);
    }

    /** How many lines of the transports' log have this text. */
    long logged(String text) {
        return log.list.stream()
                .filter(line -> line.getFormattedMessage().contains(text))
                .count();
    }

    static RSocketRaftTransport listening() {
        return RSocketRaftTransport.listening("127.0.0.1:0").connectTimeout(LIMIT);
    }

    /** Without founders, it waits to be added. */
    RaftNode<Long, String, Long> start(String name, RSocketRaftTransport transport, String... initialMembers) {
        RaftSettings settings = RaftSettings.of(
                initialMembers.length == 0
                        ? s -> s.cluster("tally").node(name).joining()
                        : s -> s.cluster("tally").node(name).members(initialMembers));
        RaftNode<Long, String, Long> node = RaftServer.of(new Tally(), settings)
                .transport(transport)
                .directory(guide.file("data-" + name))
                .start()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(node.close());
        return node;
    }

    /** Starts n1 as a cluster of its own. */
    RSocketRaftTransport alone(RSocketRaftTransport transport) {
        start("n1", transport, "n1");
        return transport;
    }

    /** It is so patient that a refusal which is retried fails the test. */
    static RSocketRaftClient<Long, String, Long> clientOf(RSocketRaftTransport... members) {
        return RSocketRaftClient.of(new Tally(), "tally")
                .seeds(Arrays.stream(members).map(RSocketRaftTransport::address).toArray(String[]::new))
                .timeout(Duration.ofHours(1));
    }

    RaftClient<Long, String, Long> connect(RSocketRaftClient<Long, String, Long> description) {
        RaftClient<Long, String, Long> client =
                description.connect().blockOptional(LIMIT).orElseThrow();
        closing.push(client.close());
        return client;
    }

    static void assertDenied(Publisher<?> call, Reason reason) {
        assertThatThrownBy(() -> Flux.from(call).blockLast(LIMIT))
                .isInstanceOfSatisfying(
                        Denied.class, denied -> assertThat(denied.reason()).isEqualTo(reason));
    }

    static void await(BooleanSupplier condition) {
        Flux.interval(Duration.ofMillis(5))
                .filter(tick -> condition.getAsBoolean())
                .blockFirst(LIMIT);
    }
}
