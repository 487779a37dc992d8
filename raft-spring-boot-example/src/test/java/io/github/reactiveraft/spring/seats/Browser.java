package io.github.reactiveraft.spring.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Chromium without a window. The few calls of the WebDriver protocol that are needed here need no library. */
final class Browser implements AutoCloseable {

    /** As root, as in containers, Chromium starts only without its sandbox. It must contact nobody but the members. */
    private static final List<String> OPTIONS = List.of(
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-dev-shm-usage",
            "--window-size=1000,840");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ChildProcess driver;
    private String session = "";

    /** Skips the test if a program is missing, or fails it if {@code CI=true} is set. */
    Browser(Path directory) {
        driver = ChildProcess.start(directory, List.of(installed("chromedriver"), "--port=0"));
    }

    private static String installed(String... names) {
        List<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(directory -> Stream.of(names).map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .toList();
        String missing = names[0] + " is not on the path: scripts/ci-machine installs it";
        assumeTrue(!found.isEmpty() || "true".equals(System.getenv("CI")), missing);
        assertThat(found).as(missing).isNotEmpty();
        return found.get(0).toString();
    }

    void open(String url) {
        String port = driver.awaitLine("ChromeDriver was started").replaceAll("\\D", "");
        String sessions = "http://127.0.0.1:" + port + "/session";
        var chromium = Map.of("binary", installed("chromium", "chromium-browser", "google-chrome"), "args", OPTIONS);
        var wanted = Map.of("capabilities", Map.of("alwaysMatch", Map.of("goog:chromeOptions", chromium)));
        session = sessions + "/"
                + call("POST", sessions, wanted).path("sessionId").asString();
        call("POST", session + "/url", Map.of("url", url));
    }

    /** The visible text of the first element that matches, with single spaces; empty if there is none. */
    String text(String selector) {
        String script = "return document.querySelector(arguments[0])?.innerText ?? ''";
        return call("POST", session + "/execute/sync", Map.of("script", script, "args", List.of(selector)))
                .asString()
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** Shows the page as a phone with a screen of this size does. */
    void emulatePhone(int width, int height) {
        var screen = Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", true);
        call(
                "POST",
                session + "/goog/cdp/execute",
                Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", screen));
    }

    /** The texts of the matching elements that are too narrow to show them whole. */
    String clippedTexts(String selector) {
        String script = "return [...document.querySelectorAll(arguments[0])]"
                + ".filter(each => each.scrollWidth > each.clientWidth).map(each => each.innerText).join()";
        return call("POST", session + "/execute/sync", Map.of("script", script, "args", List.of(selector)))
                .asString();
    }

    void click(String selector) {
        call("POST", element(selector) + "/click", Map.of());
    }

    void type(String selector, String text) {
        call("POST", element(selector) + "/clear", Map.of());
        call("POST", element(selector) + "/value", Map.of("text", text));
    }

    void screenshot(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        String png = call("GET", session + "/screenshot", Map.of()).asString();
        Files.write(file, Base64.getDecoder().decode(png));
    }

    private String element(String selector) {
        JsonNode found = call("POST", session + "/element", Map.of("using", "css selector", "value", selector));
        return session + "/element/" + found.iterator().next().asString();
    }

    private JsonNode call(String method, String url, Map<String, ?> arguments) {
        String body = method.equals("POST") ? JsonMapper.shared().writeValueAsString(arguments) : "";
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body()).path("value");
    }

    @Override
    public void close() {
        try (driver) {
            if (!session.isEmpty()) {
                call("DELETE", session, Map.of());
            }
        }
    }
}
