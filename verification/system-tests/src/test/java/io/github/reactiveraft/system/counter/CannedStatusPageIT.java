package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The page of {@code raft ui} with reports that real hosts would take long to cause. */
@Tag("process")
@Timeout(300)
class CannedStatusPageIT {

    private static final String NAMES = "#groups td:first-child";
    private static final String CODES = "#problems b";
    private static final String LONG = "Customer" + "0123456789".repeat(12);

    private record Problem(
            String code,
            String severity,
            @Nullable String group,
            @Nullable String member,
            String text,
            boolean full,
            List<Problem> consequences) {

        static Problem ofGroup(String code, String severity, String group) {
            String text = "Group " + group + " needs a look";
            return new Problem(code, severity, group, null, text, code.equals("QUOTA_FULL"), List.of());
        }

        static Problem ofHost(String host, String severity, int seconds, List<Problem> consequences) {
            String text = "Host " + host + " has not answered for " + seconds + " s: start it, or fix the network";
            return new Problem("UNREACHABLE", severity, null, host, text, false, consequences);
        }
    }

    @Test
    void consequencesAreCountedUnderTheirCauseAndAllCanBeReached() throws IOException {
        try (CannedStatusPage page = new CannedStatusPage(1100)) {
            page.open(answer(shards(200), twoDeadHosts(shards(200), 8)));
            page.screenshot("status-200");

            assertThat(page.text("#value")).isEqualTo("Groups that are not serving: 200");
            assertThat(page.texts("#problems summary"))
                    .containsExactly("200 × NO_LEADER", "1 × BEHIND", "200 × NO_LEADER", "1 × BEHIND");
            assertThat(page.texts("#members .bad td:first-child")).containsExactly("h2", "h10");
            assertThat(page.texts("li")).isEmpty();

            page.click("summary");
            assertThat(page.text("details button")).isEqualTo("Show 180 more");
            page.click("details button");
            assertThat(page.texts("li"))
                    .hasSize(200)
                    .startsWith("Group orders.1of200 needs a look", "Group orders.2of200 needs a look");
        }
    }

    @Test
    void everyShortenedListSaysHowMuchIsMissingAndShowsIt() throws IOException {
        List<String> groups = shards(5000);
        List<Problem> problems = Stream.concat(
                        groups.stream().limit(183).map(name -> Problem.ofGroup("QUOTA_FULL", "WARNING", name)),
                        Stream.of(Problem.ofGroup("SLOW_HANDLER", "WARNING", groups.get(0))))
                .toList();
        try (CannedStatusPage page = new CannedStatusPage(1100)) {
            page.open(answer(groups, problems));

            assertThat(page.text("#value")).isEqualTo("183 problems");
            assertThat(page.text("#problems > button")).isEqualTo("Show 174 more: 173 × QUOTA_FULL, 1 × SLOW_HANDLER");
            page.click("#problems > button");
            assertThat(page.texts(CODES)).hasSize(184).endsWith("SLOW_HANDLER");
            page.click("#problems > button");
            assertThat(page.texts(CODES)).hasSize(10);

            assertThat(page.text("#groups tr:first-child summary")).isEqualTo("4 parts");
            page.click("#groups tr:first-child summary");
            assertThat(page.text("#groups tr:first-child")).contains("table fourth");

            assertThat(page.text("#groups > button")).isEqualTo("Show 500 of 4,900 more");
            page.click("#groups > button");
            assertThat(page.texts(NAMES)).hasSize(600);
        }
    }

    @Test
    void groupsAreSortedBySeverityAndNumberAndFilteredInAnyCase() throws IOException {
        List<String> groups = List.of("Zurich", "berlin", "late", "orders.10of12", "orders.2of12", "slow", "stopped");
        List<Problem> problems = List.of(
                Problem.ofHost("h2", "OUTAGE", 8, List.of(Problem.ofGroup("NO_LEADER", "OUTAGE", "stopped"))),
                Problem.ofGroup("BEHIND", "ERROR", "late"),
                Problem.ofGroup("SLOW_HANDLER", "WARNING", "slow"),
                Problem.ofGroup("SLOW_HANDLER", "WARNING", "stopped"));
        try (CannedStatusPage page = new CannedStatusPage(1100)) {
            page.open(answer(groups, problems));

            assertThat(page.texts(NAMES))
                    .containsExactly("stopped", "late", "slow", "berlin", "orders.2of12", "orders.10of12", "Zurich");
            assertThat(page.texts("#groups .bad td:first-child")).containsExactly("stopped", "late");
            assertThat(page.texts("#groups .warn td:first-child")).containsExactly("slow");

            page.filter("zUR");
            assertThat(page.texts(NAMES)).containsExactly("Zurich");
            assertThat(page.text("#count")).isEqualTo("1 of 7");
        }
    }

    @Test
    void openDetailsAndSelectedTextSurviveChanges() throws IOException {
        List<String> groups = shards(3);
        Problem stopped = Problem.ofGroup("STOPPED", "OUTAGE", "orders.3of3");
        try (CannedStatusPage page = new CannedStatusPage(1100)) {
            page.open(answer(groups, twoDeadHosts(groups, 9)));
            page.click("summary");
            page.evaluate("getSelection().setBaseAndExtent(t = document.querySelector('#problems span').firstChild,"
                    + " 5, t, 35)");

            List<Problem> later = twoDeadHosts(groups, 10);
            page.show(answer(groups, List.of(stopped, later.get(1), later.get(0))));
            assertThat(page.evaluate("getSelection().toString()")).isEqualTo("h2 has not answered for 10 s: s");
            assertThat(page.texts("#problems > :nth-child(3) li")).hasSize(3);

            page.evaluate("getSelection().selectAllChildren(document.querySelector('#groups tr:nth-child(3) td'))");
            page.show(answer(groups, List.of(stopped)));
            assertThat(page.texts(NAMES)).containsExactly("orders.3of3", "orders.1of3", "orders.2of3");
            assertThat(page.evaluate("getSelection().toString()")).isEqualTo("orders.3of3");
        }
    }

    @Test
    void longNamesAndMarkupFitOnEveryScreenAsText() throws IOException {
        List<String> groups = Stream.concat(Stream.of(LONG, Shop.MARKUP), shards(198).stream())
                .toList();
        Map<String, Object> answer = new HashMap<>(answer(groups, twoDeadHosts(groups.subList(0, 2), 8)));
        answer.put("cluster", LONG);
        for (int width : List.of(375, 980)) {
            try (CannedStatusPage page = new CannedStatusPage(width)) {
                page.open(answer);
                page.click("summary");
                page.screenshot("status-long-" + width);
                page.evaluate("document.getElementById('filter').scrollIntoView()");
                page.screenshot("status-long-groups-" + width);

                assertThat(page.evaluate("innerWidth")).isEqualTo(String.valueOf(width));
                assertThat(page.evaluate("[...document.querySelectorAll('html, body *')]"
                                + ".filter(each => each.scrollWidth > each.clientWidth).map(each => each.tagName)"))
                        .isEqualTo("[]");
                assertThat(page.texts(NAMES)).contains(LONG, Shop.MARKUP);
                assertThat(page.text("li")).contains(LONG, Shop.MARKUP);
            }
        }
    }

    @Test
    void eachSeedIsListedWhenNobodyAnswersAndFormerTablesAreStale() throws IOException {
        try (CannedStatusPage page = new CannedStatusPage(1100)) {
            page.open(noAnswer());
            assertThat(page.text("#value")).isEqualTo("Nobody answers");
            assertThat(page.texts("li")).containsExactly("10.0.0.1:7001: Connection refused", "h2:7001: Timed out");
            assertThat(page.texts("table, #stale")).isEmpty();

            page.show(answer(shards(3), List.of()));
            assertThat(page.text("#value")).isEqualTo("All is well");
            assertThat(page.texts(".stale, #stale, #problems")).isEmpty();

            page.show(noAnswer());
            page.screenshot("status-no-answer");
            assertThat(page.texts("li")).hasSize(2);
            assertThat(page.text("#stale")).contains("stale: it is from");
            assertThat(page.texts(".stale " + NAMES)).hasSize(3);
            assertThat(page.texts(".good, #problems.stale")).isEmpty();

            page.show(Map.of("message", "Permission denied"));
            assertThat(page.text("#value")).isEqualTo("Unknown");
            assertThat(page.text("#stale")).contains("stale: it is from", "Permission denied");
            assertThat(page.texts("#problems.stale")).hasSize(1);
        }
    }

    @Test
    void answerFromBeforeASleepIsStale() throws IOException {
        Map<String, Object> later = new HashMap<>(answer(shards(1), List.of()));
        later.put("time", 2000);
        Sinks.One<Object> hanging = Sinks.one();
        try (CannedStatusPage page = new CannedStatusPage(1100)) {
            page.open(answer(shards(1), List.of()));
            page.show(later);
            assertThat(page.text("#rate")).contains("0 now");

            page.answerWith(hanging.asMono());
            page.awaitRequests(1);
            page.evaluate("void (now => Date.now = () => now() + 3_600_000)(Date.now)");
            page.await("stale data", () -> page.text("#value").equals("Unknown"));
            assertThat(page.text("#plots")).doesNotContain("now");

            page.answerWith(Mono.never());
            hanging.tryEmitValue(answer(shards(2), List.of())).orThrow();
            page.await("the late answer", () -> page.texts(".stale " + NAMES).size() == 2);
            assertThat(page.evaluate("document.title")).startsWith("Unknown");
        }
    }

    /** In the order of their texts, as in a report. */
    private static List<String> shards(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> "orders." + n + "of" + count)
                .sorted()
                .toList();
    }

    private static List<Problem> twoDeadHosts(List<String> groups, int seconds) {
        List<Problem> consequences = Stream.concat(
                        Stream.of(Problem.ofGroup("BEHIND", "ERROR", groups.get(0))),
                        groups.stream().map(name -> Problem.ofGroup("NO_LEADER", "OUTAGE", name)))
                .toList();
        return Stream.of("h2", "h10")
                .map(host -> Problem.ofHost(host, "OUTAGE", seconds, consequences))
                .toList();
    }

    private static Map<String, Object> noAnswer() {
        List<Problem> seeds = Stream.of("10.0.0.1:7001: Connection refused", "h2:7001: Timed out")
                .map(text -> new Problem("UNREACHABLE", "OUTAGE", null, null, text, false, List.of()))
                .toList();
        var problem = new Problem("NO_ANSWER", "OUTAGE", null, null, "No seed answers", false, seeds);
        var report = Map.of("members", List.of(), "groups", List.of(), "problems", List.of(problem));
        return Map.of("cluster", "shop", "time", 1000, "report", report, "upgrade", List.of());
    }

    private static Map<String, Object> answer(List<String> groups, List<Problem> problems) {
        var members = Stream.of("h1", "h10", "h2").map(CannedStatusPageIT::host).toList();
        var rows = groups.stream().map(CannedStatusPageIT::group).toList();
        var report = Map.of("hasHosts", true, "members", members, "groups", rows, "problems", problems);
        return Map.of("cluster", "shop", "time", 1000, "report", report, "upgrade", List.of("Feature level in use: 3"));
    }

    private static Map<String, Object> host(String name) {
        Map<String, Object> host = new HashMap<>(Map.of("name", name, "up", true, "release", "0.6", "lag", 0));
        host.put("address", name + ".raft.production.svc.cluster.example:7001");
        host.putAll(Map.of("freeBytes", 60L << 30, "totalBytes", 250L << 30, "replicas", 200, "leaders", 67));
        return host;
    }

    private static Map<String, Object> group(String name) {
        Map<String, Integer> figures = new HashMap<>(Map.of("quota", 1 << 28, "used", 10 << 20, "failed", 0));
        figures.putAll(Map.of("bytes table orders", 4 << 20, "bytes table items", 3 << 20, "bytes timers", 2 << 20));
        figures.putAll(Map.of("bytes table fourth", 1 << 20, "backlog mailer", 1721));
        var replicas = Stream.of("h1", "h10", "h2")
                .map(host -> Map.of("member", host, "role", "FOLLOWER"))
                .toList();
        Map<String, Object> group = new HashMap<>(Map.of("name", name, "kind", "shop", "leader", "h1", "lag", 0));
        group.putAll(Map.of("commitIndex", 7, "diskBytes", 4 << 20, "replicas", replicas, "figures", figures));
        return group;
    }
}
