package io.github.reactiveraft.examples.counter.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.examples.counter.FakeNode;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** What clients do wrong is answered where it can be, and none of it fills the log of the counter service. */
class HttpConnectionsLogTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final FakeNode node = new FakeNode();
    private final CounterDoor.Open server = Objects.requireNonNull(
            CounterDoor.listening("127.0.0.1", 0).open(node, node.cluster()).block(TIMEOUT));

    @BeforeEach
    void logLikeTheService() throws Exception {
        configure(Objects.requireNonNull(CounterDoor.class.getResource("/logback.xml")));
        log.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(log);
    }

    @AfterEach
    void close() throws Exception {
        server.close().block(TIMEOUT);
        node.close().block(TIMEOUT);
        configure(
                Path.of(System.getProperty("logback.configurationFile")).toUri().toURL());
    }

    private void configure(URL configuration) throws Exception {
        context.reset();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(configuration);
    }

    @ParameterizedTest
    @CsvSource({
        "'hello', 400 Bad Request",
        "'\u0016\u0003\u0001\u0002\u0000\u0001', 400 Bad Request",
        "'GET http://[::1 HTTP/1.1', 400 Bad Request",
        "'GET / HTTP/2.0', 400 Bad Request",
        "'GET /LONG HTTP/1.1', 414 Request-URI Too Long",
        "'GET / HTTP/1.1\r\nname: LONG', 431 Request Header Fields Too Large",
        "'POST /counter/add?delta=1 HTTP/1.1\r\ncontent-length: many', 400 Bad Request"
    })
    void whatIsNoRequestIsToldSo(String head, String status) throws Exception {
        try (RawClient client = RawClient.to(server.address())) {
            client.send(head.replace("LONG", "x".repeat(9_000)) + "\r\n\r\n");

            assertThat(client.lineStartingWith("HTTP/")).isEqualTo("HTTP/1.1 " + status);
        }
        assertThat(log.list).isEmpty();
    }

    @Test
    void whoeverGoesAwayIsNotMissed() throws Exception {
        String add = "POST /counter/add?delta=1 HTTP/1.1\r\nHost: test\r\n";
        for (String sent : new String[] {"GET /", add + "Content-Length: 9\r\n\r\nabc", add + "\r\n", ""}) {
            RawClient.to(server.address()).sendAndClose(sent);
            RawClient.to(server.address()).sendAndReset(sent);
        }
        RawClient.watching(server.address()).close();
        RawClient.watching(server.address()).sendAndReset("");
        RawClient.to(server.address()).sendAndReset("GET / HTTP/1.1\r\nHost: test\r\n\r\n".repeat(50));

        try (RawClient last = RawClient.to(server.address())) {
            last.send("GET /counter HTTP/1.1\r\nHost: test\r\n\r\n");
            assertThat(last.lineStartingWith("HTTP/")).isEqualTo("HTTP/1.1 200 OK");
        }
        assertThat(log.list).isEmpty();
    }
}
