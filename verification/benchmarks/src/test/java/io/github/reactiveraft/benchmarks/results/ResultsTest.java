package io.github.reactiveraft.benchmarks.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResultsTest {

    @Test
    void theMedianIsInTheMiddle() {
        assertThat(Statistics.median(List.of(3, 1, 2), each -> each)).isEqualTo(2);
        assertThat(Statistics.median(List.of(4, 1, 2, 3), each -> each)).isEqualTo(2.5);
        assertThat(Statistics.median(List.<Integer>of(), each -> each)).isNaN();
    }

    @Test
    void theSlopeIsThatOfALineThroughAll() {
        assertThat(Statistics.slope(List.of(5, 7, 9))).isEqualTo(2);
        assertThat(Statistics.slope(List.of(1, 3, 1, 3))).isEqualTo(0.4, within(1e-9));
        assertThat(Statistics.slope(List.of(1))).isZero();
    }

    @Test
    void figuresAreRoundedAndUnknownOnesAreLeftOut() {
        Result result = Result.of("system", "ours")
                .with("rates", List.of(12_345.6, 1 / 30.0))
                .with("syncs", Double.NaN);

        assertThat(result.text().lines())
                .containsExactly("system                 ours", "rates                  [12346.0, 0.03333]");
        assertThat(result.json()).isEqualTo("{\"system\":\"ours\",\"rates\":[12346.0,0.03333]}");
        assertThat(result.number("syncs")).isNaN();
    }

    @Test
    void disturbedSamplesNeverCount() {
        List<Sample> samples = List.of(
                sample("ours", "small", 1_000, false),
                sample("ours", "small", 9_000, true),
                sample("ours", "small", 3_000, false),
                sample("other", "small", 4_000, true));

        assertThat(new Report(samples, "").text()).contains("| ours | 2.00 |\n| other | – |\n");
    }

    @Test
    void theReportReplacesWhatIsBetweenTheMarks() {
        Report report = new Report(
                List.of(
                        sample("ours", "small", 60_000, false),
                        sample("other", "small", 130_000, false),
                        new Sample("other", "large", false, true, Result.of("opsPerSecond", 5_000))),
                "Measured here.");

        String page = report.into("# B\n\nAbove.\n\n" + Report.BEGIN + "\nold\n" + Report.END + "\n\nBelow.\n");

        assertThat(page)
                .startsWith("# B\n\nAbove.\n\n" + Report.BEGIN)
                .endsWith("Measured here.\n\n" + Report.END + "\n\nBelow.\n")
                .doesNotContain("old")
                .contains("|  | small | large |\n| --- | --- | --- |\n| ours | 60.0 | – |\n| other | 130 | 5.00* |\n");
        assertThat(report.into(page)).isEqualTo(page);
        assertThat(report.into("# B\n")).startsWith("# B\n\n" + Report.BEGIN);
    }

    @Test
    void failuresAreMarkedAlsoIfTheirSampleWasDisturbed() {
        Sample failed = new Sample("ours", "small", true, true, Result.of("opsPerSecond", 5_000));

        Report report = new Report(List.of(failed, sample("ours", "small", 99_000, false)), "");

        assertThat(report.text()).contains("| ours | 99.0* |");
    }

    private static Sample sample(String system, String point, double opsPerSecond, boolean isDisturbed) {
        return new Sample(system, point, isDisturbed, false, Result.of("opsPerSecond", opsPerSecond));
    }
}
