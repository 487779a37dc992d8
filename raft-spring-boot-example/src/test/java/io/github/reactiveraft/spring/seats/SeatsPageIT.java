package io.github.reactiveraft.spring.seats;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Three processes of the packaged jar, and a browser that is connected to the leader when that is killed. */
class SeatsPageIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final List<String> RIVALS = List.of("bob", "eve");
    private static final int FIRST_CONTESTED = 21;
    private static final int CONTESTED_COUNT = 24;

    private final List<Integer> ports = FreePorts.find(6);
    private final List<ChildProcess> members = new ArrayList<>();

    /** It does not repeat a POST that has failed. */
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void stop() {
        members.forEach(ChildProcess::close);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void pageRecoversAndEachSeatIsSoldOnce(@TempDir Path directory) throws IOException {
        try (Browser browser = new Browser(directory.resolve("driver"))) {
            IntStream.rangeClosed(1, 3).forEach(member -> members.add(start(directory, member)));
            IntStream.rangeClosed(1, 3).forEach(this::awaitReady);
            int leader = await().atMost(LIMIT).until(this::leader, found -> found > 0);
            assertThat(requireNonNull(post(leader % 3 + 1, "hold", 99, "ann").block(LIMIT))
                            .body())
                    .as("a rejection through a follower")
                    .contains("\"detail\":\"Seats are numbered from 1 to 60\"");
            browser.open(url(leader));
            awaitText(browser, "#connection", "Live from n" + leader);
            awaitText(browser, "#members .leader", "n" + leader + " leader");
            browser.type("#customer", "<i>ann</i>");
            buy(browser, 5, "<i>ann</i>");

            Map<Integer, String> buyers = contestWhileKilling(leader);

            assertThat(members.get(leader - 1).exitCode()).isEqualTo(128 + 9);
            awaitText(browser, "#members .down", "n" + leader + " down");
            awaitText(browser, "#connection", "Live from n[^" + leader + "]");
            buyers.forEach((seat, buyer) -> awaitText(browser, "#seat-" + seat, seat + " " + buyer + " sold"));
            awaitText(browser, "#seat-5", "5 <i>ann</i> sold");
            browser.type("#customer", "carla");
            buy(browser, 14, "carla");
            browser.click("#seat-15");
            awaitText(browser, "#seat-15", "15 carla \\d+ s");
            post(leader % 3 + 1, "hold", 8, "dan").block(LIMIT);
            awaitText(browser, "#seat-8", "8 dan [12]?\\d s");
            browser.click("#seat-" + FIRST_CONTESTED);
            awaitText(browser, "#message", "Seat 21: somebody else has taken it");
            browser.screenshot(Path.of("target", "screenshots", "seats.png"));

            browser.emulatePhone(375, 667);
            browser.screenshot(Path.of("target", "screenshots", "seats-phone.png"));
            assertThat(browser.clippedTexts("html, #seats b, #seats small:last-child, #seat-14 small"))
                    .isEmpty();
        }
    }

    private static void buy(Browser browser, int seat, String customer) {
        browser.click("#seat-" + seat);
        awaitText(browser, "#seat-" + seat, seat + " " + customer + " \\d+ s");
        browser.click("#confirm");
        awaitText(browser, "#seat-" + seat, seat + " " + customer + " sold");
    }

    /** Two customers want the same seats, each through another follower. Returns who has got which. */
    private Map<Integer, String> contestWhileKilling(int leader) {
        var sales = requireNonNull(Flux.range(FIRST_CONTESTED, CONTESTED_COUNT)
                .flatMap(
                        seat -> Flux.range(0, 2)
                                .flatMap(rival -> tryToBuy((leader + rival) % 3 + 1, seat, RIVALS.get(rival))),
                        4)
                .index((count, sale) -> Map.entry(count, sale))
                .doOnNext(counted -> {
                    if (counted.getKey() == CONTESTED_COUNT / 3) {
                        members.get(leader - 1).kill();
                    }
                })
                .map(Map.Entry::getValue)
                .collectList()
                .block(LIMIT));
        assertThat(sales).map(Map.Entry::getKey).hasSize(CONTESTED_COUNT).doesNotHaveDuplicates();
        return sales.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Empty if the seat is taken. No request may fail for another reason. */
    private Mono<Map.Entry<Integer, String>> tryToBuy(int member, int seat, String customer) {
        return post(member, "hold", seat, customer)
                .filter(held -> held.statusCode() != 409)
                .doOnNext(SeatsPageIT::assertOk)
                .flatMap(held -> post(member, "confirm", seat, customer))
                .doOnNext(SeatsPageIT::assertOk)
                .map(sold -> Map.entry(seat, customer));
    }

    private static void awaitText(Browser browser, String selector, String pattern) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(browser.text(selector)).matches(pattern));
    }

    private ChildProcess start(Path directory, int member) {
        Path home = directory.resolve("n" + member);
        return ChildProcess.start(
                home,
                ChildProcess.java(
                        "192m",
                        List.of(
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-jar",
                                "target/seats.jar",
                                "--server.port=" + ports.get(2 + member),
                                "--seats.urls=" + ofAll(this::url),
                                "--raft.node=n" + member,
                                "--raft.members=" + ofAll(n -> "n" + n + "=127.0.0.1:" + ports.get(n - 1)),
                                "--raft.directory=" + home.resolve("data"))));
    }

    private static String ofAll(IntFunction<String> part) {
        return IntStream.rangeClosed(1, 3).mapToObj(part).collect(Collectors.joining(","));
    }

    private String url(int member) {
        return "http://127.0.0.1:" + ports.get(2 + member);
    }

    private void awaitReady(int member) {
        ChildProcess process = members.get(member - 1);
        await().atMost(LIMIT)
                .failFast(() -> assertThat(process.isAlive())
                        .as(() -> process.outLines() + " " + process.errLines())
                        .isTrue())
                .ignoreExceptions()
                .untilAsserted(() -> assertOk(get(member, "/actuator/health/readiness")));
    }

    /** 0 if there is none. */
    private int leader() {
        return JsonMapper.shared()
                        .readTree(get(1, "/overview").body())
                        .findValuesAsString("role")
                        .indexOf("LEADER")
                + 1;
    }

    private static void assertOk(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private HttpResponse<String> get(int member, String path) {
        return requireNonNull(
                send(HttpRequest.newBuilder(URI.create(url(member) + path))).block(LIMIT));
    }

    private Mono<HttpResponse<String>> post(int member, String action, int seat, String customer) {
        String json = "{\"seat\":{\"show\":\"hamlet\",\"number\":" + seat + "},\"customer\":\"" + customer + "\"}";
        return send(HttpRequest.newBuilder(URI.create(url(member) + "/" + action))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private Mono<HttpResponse<String>> send(HttpRequest.Builder request) {
        return Mono.fromFuture(() -> http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()));
    }
}
