package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.processes.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.tomcat.autoconfigure.actuate.web.server.TomcatReactiveManagementContextAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;

/** Starts real applications on the loopback interface, and closes them after the test. */
abstract class ApplicationFixture {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<Integer> ports = FreePorts.find(3);
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

    @TempDir
    Path directory;

    /** Every application has it. It starts much sooner than {@link Everything}. */
    @ImportAutoConfiguration({RaftAutoConfiguration.class, SslAutoConfiguration.class})
    static class Least {}

    /** With a web server and Actuator. Tomcat is only for Web MVC. */
    @EnableAutoConfiguration(
            exclude = {
                TomcatReactiveWebServerAutoConfiguration.class,
                TomcatReactiveManagementContextAutoConfiguration.class
            })
    static class Everything {}

    @AfterEach
    void closeAll() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    String address(int number) {
        return "127.0.0.1:" + ports.get(number - 1);
    }

    /** The three properties of a node. */
    String node(int number, int size) {
        String members = IntStream.rangeClosed(1, size)
                .mapToObj(n -> "n" + n + "=" + address(n))
                .collect(Collectors.joining(","));
        return "raft.node=n" + number + " raft.members=" + members + " raft.directory=${test.dir}/n" + number;
    }

    /** The properties are separated by spaces; the last one of a name wins. */
    ConfigurableApplicationContext start(String properties, Class<?>... beans) {
        started.push(application(properties, beans).run());
        return started.element();
    }

    ConfigurableApplicationContext startChild(
            ConfigurableApplicationContext parent, String properties, Class<?>... beans) {
        started.push(application(properties, beans).parent(parent).run());
        return started.element();
    }

    private SpringApplicationBuilder application(String properties, Class<?>... beans) {
        boolean isWeb = List.of(beans).contains(Everything.class);
        return new SpringApplicationBuilder(beans)
                .sources(isWeb ? Everything.class : Least.class)
                .web(isWeb ? WebApplicationType.REACTIVE : WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(
                        "test.dir=" + directory, "server.address=127.0.0.1", "server.port=0", "logging.level.root=warn")
                .properties(
                        "management.endpoints.web.exposure.include=*", "spring.reactor.netty.shutdown-quiet-period=0s")
                .properties("springdoc.api-docs.enabled=false")
                .properties(properties.split(" "));
    }

    static RaftNode<?, ?, ?> nodeOf(ApplicationContext application) {
        return application.getBean(RaftNode.class);
    }

    static RaftClient<Long, String, Long> totalOf(ApplicationContext application) {
        return application
                .getAutowireCapableBeanFactory()
                .createBean(Total.User.class)
                .client();
    }

    /** The status, a space and the body. */
    static Mono<String> http(ApplicationContext application, String method, String path) {
        URI uri =
                URI.create("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port") + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return Mono.fromFuture(HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()))
                .map(response -> response.statusCode() + " " + response.body());
    }

    static String get(ApplicationContext application, String path) {
        return requireNonNull(http(application, "GET", path).block(LIMIT));
    }
}
