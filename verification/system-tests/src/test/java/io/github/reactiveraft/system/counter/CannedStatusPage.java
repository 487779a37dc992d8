package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.page.PageFile;
import io.github.reactiveraft.cli.ui.UiCommand;
import io.github.reactiveraft.examples.support.Installed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.remote.RemoteWebDriver;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerResponse;

/** The page of {@code raft ui} in a browser, with a server that gives it the answers that a test chooses. */
final class CannedStatusPage implements AutoCloseable {

    private final Map<String, PageFile> files = PageFile.of(UiCommand.class, "status.html");
    private final Disposable.Composite started = Disposables.composite();
    private final AtomicInteger requestCount = new AtomicInteger();
    private final RemoteWebDriver browser;
    private volatile Mono<?> answer = Mono.never();

    /** Starts a browser with a screen of this width; where there is no browser, the test ends here. */
    CannedStatusPage(int width) throws IOException {
        ChromeOptions options = options(width);
        ChromeDriverService driver = new ChromeDriverService.Builder()
                .usingDriverExecutable(Installed.program("chromedriver").toFile())
                .usingAnyFreePort()
                .build();
        driver.start();
        started.add(driver::stop);
        try {
            browser = new RemoteWebDriver(driver.getUrl(), options);
        } catch (RuntimeException failed) {
            started.dispose();
            throw failed;
        }
    }

    private static ChromeOptions options(int width) throws IOException {
        ChromeOptions options = new ChromeOptions();
        options.setBinary(Installed.program("chromium", "chromium-browser", "google-chrome")
                .toFile());
        options.addArguments(
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--user-data-dir=" + Files.createTempDirectory(Path.of("target").toAbsolutePath(), "browser-"));
        // A window cannot be as narrow as a phone.
        var screen = Map.of("width", width, "height", 1200, "pixelRatio", 1, "mobile", false, "touch", false);
        options.setExperimentalOption("mobileEmulation", Map.of("deviceMetrics", screen));
        return options;
    }

    /** Loads the page, and waits until it has shown its first answer. */
    void open(Object first) {
        answer = Mono.just(first);
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> file(request.fullPath()).flatMap(file -> send(response, file)))
                .bindNow();
        started.add(server);
        browser.get("http://127.0.0.1:" + server.port() + "/");
        await("the first answer", () -> !text("#value").startsWith("Loading"));
    }

    private Mono<PageFile> file(String path) {
        if (!path.equals("/report")) {
            return Mono.justOrEmpty(files.get(path));
        }
        Mono<?> chosen = answer;
        requestCount.incrementAndGet();
        return chosen.map(json -> PageFile.of("application/json", Json.line(json)));
    }

    private static Mono<Void> send(HttpServerResponse response, PageFile file) {
        file.headers().forEach(response::header);
        return response.sendString(Mono.just(file.content()), StandardCharsets.UTF_8)
                .then();
    }

    /** Returns when the page has shown this answer, which is before it asks again. */
    void show(Object next) {
        answer = Mono.just(next);
        awaitRequests(3);
    }

    /** Gives all further requests this answer, which may hang. */
    void answerWith(Mono<?> next) {
        answer = next;
    }

    void awaitRequests(int count) {
        int wanted = requestCount.get() + count;
        await("the next request", () -> requestCount.get() >= wanted);
    }

    void await(String what, BooleanSupplier condition) {
        boolean isMet = Flux.interval(Duration.ofMillis(100))
                .onBackpressureDrop()
                .take(Duration.ofSeconds(30))
                .toStream(1)
                .anyMatch(tick -> condition.getAsBoolean());
        assertThat(isMet).as(what).isTrue();
    }

    /** The texts of the matching elements that can be seen. */
    List<String> texts(String selector) {
        String script = "return [...document.querySelectorAll(arguments[0])]"
                + ".filter(each => each.checkVisibility()).map(each => each.innerText)";
        List<?> found = (List<?>) Objects.requireNonNull(browser.executeScript(script, selector));
        return found.stream().map(String::valueOf).toList();
    }

    String text(String selector) {
        return String.join("\n", texts(selector));
    }

    /** Evaluates JavaScript, and returns its value as text. */
    String evaluate(String expression) {
        return String.valueOf(browser.executeScript("return " + expression));
    }

    void click(String selector) {
        browser.findElement(By.cssSelector(selector)).click();
    }

    void filter(String keys) {
        browser.findElement(By.id("filter")).sendKeys(keys);
    }

    void screenshot(String name) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(directory.resolve(name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
    }

    /** Fails if the browser has reported an error. */
    @Override
    public void close() {
        try {
            assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
        } finally {
            browser.quit();
            started.dispose();
        }
    }
}
