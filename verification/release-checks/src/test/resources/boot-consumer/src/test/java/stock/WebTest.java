package stock;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.util.ClassUtils;

class WebTest {

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void bodiesProblemsAndEventsWork(@TempDir Path directory) throws Exception {
        String kind = ClassUtils.isPresent("jakarta.servlet.Servlet", null) ? "servlet" : "reactive";
        try (var application = SpringApplication.run(
                Stock.class,
                "--spring.main.web-application-type=" + kind,
                "--raft.node=n1",
                "--raft.members=n1=127.0.0.1:0",
                "--raft.directory=" + directory)) {
            URI base = URI.create("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port"));

            assertThat(add(base, "{'item':'thé','count':2}")).isEqualTo("200 2");
            assertThat(add(base, "{'item':'thé'}")).startsWith("400").contains("Add.count: the field is missing");
            assertThat(add(base, "{'item':'thé','count':-3}"))
                    .startsWith("409")
                    .contains("'reason':'TooFew'", "'fields':{'left':2}")
                    .doesNotContain("properties");
            HttpRequest live = HttpRequest.newBuilder(base.resolve("/live")).build();
            try (Stream<String> lines = http.send(live, HttpResponse.BodyHandlers.ofLines()).body()) {
                assertThat(lines.map(line -> line.replace(" ", "").replace('"', '\'')).limit(7))
                        .containsSequence("id:", "data:{'kind':'reset'}")
                        .contains("data:{'kind':'put','key':'thé','value':2}");
            }
        }
    }

    private String add(URI base, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(base.resolve("/add"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }
}
