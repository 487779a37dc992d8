package io.github.reactiveraft.core.runtime.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkEstimateTest {
    private static final long MILLI = 1_000_000;
    private static final long LEAST = 2_000;
    private static final long MOST = 4_000_000;
    private static final long WIDE = 1_000_000_000;

    /** An answer is late if it takes 125 ms longer than usual. */
    private final LinkEstimate link = new LinkEstimate(0, LEAST, MOST, 500 * MILLI);

    /** Each answer is written as the bytes under way and its delay, and is sent when the one before it has come. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing is known                  |                                                  | 2000
            the first delay is usual          | 4000:900                                         | 8000
            a window that is not used stays   | 4000:10 1000:10                                  | 8000
            it ends at the most               | 3000000:10                                       | 4000000
            a short queue is allowed          | 4000:10 8000:135                                 | 16000
            a late answer cuts it             | 40000:10 81000:270                               | 27000
            but not below the least           | 4000:10 4000:1350                                | 2000
            a cut that has helped stays       | 40000:10 81000:270 27000:90                      | 27000
            a trial follows the proven rate   | 40000:10 81000:270 27000:60                      | 40500
            after a trial it tries more       | 40000:10 81000:270 pause 27000:120               | 33750
            and much more without a queue     | 40000:10 81000:270 pause 27000:10                | 54000
            a late answer then cuts it again  | 40000:10 81000:270 pause 27000:270               | 9000
            a cut in vain is given up         | 40000:10 81000:270 27000:270                     | 54000
            also if the delay fell in between | 40000:10 81000:270 27000:10 54000:270            | 108000
            that delay is then usual          | 40000:10 81000:270 27000:270 54000:390           | 108000
            but the next trial doubts it      | 40000:10 81000:270 27000:270 54000:790 18000:220 | 18000
            a far longer one is never usual   | 400000:10 810000:1350 54000:1270                 | 18000
            """)
    void windowFollowsTheAnswers(String rule, @Nullable String answers, long window) {
        long now = 0;
        for (String answer : answers == null ? new String[0] : answers.split(" ", -1)) {
            if (answer.equals("pause")) {
                now += 1_000 * MILLI;
                continue;
            }
            String[] parts = answer.split(":", -1);
            long sentAt = now;
            now += Long.parseLong(parts[1]) * MILLI;
            link.onAnswer(Long.parseLong(parts[0]), sentAt, now);
        }

        assertThat(link.bytes()).as(rule).isCloseTo(window, within(1L));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one delay proves nothing          | 1000:10 2000:900 2000:900                            | 2000
            a lasting one is the new way      | 1000:10 2000:900 2000:900 2000:900                   | 4000
            the shortest of them counts       | 1000:10 2000:900 2000:700 2000:1400                  | 2000
            not if one between them was short | 1000:10 2000:900 2000:900 500:10 2000:900            | 2000
            the old way returns at once       | 1000:10 2000:900 2000:900 2000:900 500:10 4000:900   | 2000
            """)
    void delayThatTheLeastWindowDoesNotShortenBecomesTheFastest(String rule, String answers, long window) {
        windowFollowsTheAnswers(rule, answers, window);
    }

    @ParameterizedTest(name = "to {0} ms, with up to {1} ms more")
    @CsvSource({"300, 0", "680, 0", "950, 0", "3000, 0", "680, 200", "680, 400", "500, 300", "400, 300"})
    void wideLinkServesAsWellAsWithAFixedWindowAfterItsDelayHasRisenForGood(long millis, long moreMillis) {
        LongUnaryOperator delay =
                now -> now < 3_000 ? 2 : millis + Math.round((double) moreMillis * Shape.RANDOM.at(now / 50, 1));
        long from = 20 + millis / 50;

        Figures with = run(link, now -> WIDE, delay, 200_000, from);
        Figures fixed = run(new LinkEstimate(0, MOST, MOST, 500 * MILLI), now -> WIDE, delay, 200_000, from);

        assertThat(with.ninetieth()).isLessThanOrEqualTo(fixed.ninetieth() * 6 / 5);
    }

    /**
     * Each group takes the queue of the others for a longer way. They begin 2 s apart, and always have more to send.
     */
    @ParameterizedTest(name = "{0} groups on {1} bytes a second")
    @CsvSource({"3, 50000", "3, 1000000", "8, 250000", "30, 250000", "30, 1000000"})
    void queueOfGroupsThatShareALinkDoesNotCreepUpwards(int groupCount, long perSecond) {
        List<LinkEstimate> groups = new ArrayList<>();
        long[] bytesUnderWay = new long[groupCount];
        Deque<Request> underWay = new ArrayDeque<>();
        long freeAt = 0;
        long longestQueue = 0;
        for (long now = 0; now < 600_000; now += 2) {
            if (now % 2_000 == 0 && groups.size() < groupCount) {
                groups.add(new LinkEstimate(0, LEAST, MOST, 500 * MILLI));
            }
            while (!underWay.isEmpty() && underWay.element().answeredAt() <= now) {
                Request answered = underWay.remove();
                int group = (int) answered.number();
                bytesUnderWay[group] -= LEAST;
                groups.get(group).onAnswer(answered.bytesUnderWay(), answered.sentAt() * MILLI, now * MILLI);
            }
            for (int group = 0; group < groups.size(); group++) {
                while (bytesUnderWay[group] < groups.get(group).bytes()) {
                    bytesUnderWay[group] += LEAST;
                    freeAt = Math.max(freeAt, now) + LEAST * 1_000 / perSecond;
                    underWay.add(new Request(group, now, freeAt + 20, bytesUnderWay[group]));
                }
            }
            longestQueue = Math.max(longestQueue, freeAt - now);
        }

        assertThat(longestQueue).isLessThan(3_000);
    }

    /** One command, one batch or two chunks are always sent, however small the window is. */
    @ParameterizedTest(name = "{0} bytes")
    @CsvSource({"8000", "64000", "512000"})
    void longerWayIsLearnedAlsoFromRequestsThatExceedTheWindow(long requestBytes) {
        link.onAnswer(requestBytes, -10 * MILLI, 0);

        for (long trip = 0; trip < 12; trip++) {
            link.onAnswer(requestBytes, trip * 700 * MILLI, (trip + 1) * 700 * MILLI);
        }

        assertThat(link.bytes()).isEqualTo(2 * requestBytes);
        assertThat(link.isHeldUp()).isFalse();
    }

    @Test
    void answerToWhatWasSentBeforeACutDoesNotJudgeIt() {
        link.onAnswer(40_000, 0, 10 * MILLI);
        link.onAnswer(81_000, 10 * MILLI, 280 * MILLI);

        link.onAnswer(81_000, 20 * MILLI, 560 * MILLI);

        assertThat(link.bytes()).isCloseTo(13_500, within(1L));
        assertThat(link.isHeldUp()).isTrue();
    }

    @Test
    void lossHalvesTheWindow() {
        link.onAnswer(40_000, 0, 10 * MILLI);

        link.onLoss();

        assertThat(link.bytes()).isEqualTo(40_000);
    }

    @ParameterizedTest(name = "it has also given way {0} ms earlier; after {1} ms")
    @CsvSource(textBlock = """
                0,   100, 54000
             3000,  2900,  9000
             3000,  3100, 54000
            14000, 13900,  9000
            14000, 14100, 54000
            16000,   100, 54000
            """)
    void windowGivesWayForAsLongAgainAsItHasHadReasonTo(long earlier, long millis, long window) {
        link.onAnswer(80_000, -20_010 * MILLI, -20_000 * MILLI);
        link.giveWay(-earlier * MILLI);

        link.giveWay(0);
        link.onAnswer(27_000, millis * MILLI, (millis + 270) * MILLI);

        assertThat(link.bytes()).isCloseTo(window, within(1L));
    }

    @ParameterizedTest(name = "after {0} ms")
    @CsvSource({"14900, 9000", "15100, 54000"})
    void windowGivesWayFor15SecondsAtMost(long millis, long window) {
        link.onAnswer(80_000, -20_010 * MILLI, -20_000 * MILLI);
        link.giveWay(-20_000 * MILLI);
        link.giveWay(-10_000 * MILLI);

        link.giveWay(0);
        link.onAnswer(27_000, millis * MILLI, (millis + 270) * MILLI);

        assertThat(link.bytes()).isCloseTo(window, within(1L));
    }

    @ParameterizedTest(name = "after an answer of {0} ms")
    @CsvSource({"500, 54000", "520, 2000"})
    void windowGivesWayForLongAtOnceIfTheLinkIsFull(long delay, long window) {
        link.onAnswer(80_000, -1_010 * MILLI, -1_000 * MILLI);
        link.onAnswer(4_000, -delay * MILLI, 0);

        link.giveWay(0);
        link.onAnswer(27_000, 900 * MILLI, 1_170 * MILLI);

        assertThat(link.bytes()).isEqualTo(window);
    }

    @ParameterizedTest(name = "{0} of {1} ms, with up to {2} ms more in {3} ms")
    @CsvSource(textBlock = """
            STEADY,   600,   0,  1000
            SAWTOOTH,  70, 200,  1000
            SAWTOOTH,  70, 200,   300
            SAWTOOTH,  70, 450,  1000
            SAWTOOTH,   2, 100,   500
            SAWTOOTH, 200, 300,  3000
            WAVE,      70, 200,   400
            WAVE,      70, 200,  1000
            WAVE,      20, 400,  5000
            SQUARE,    70, 200,  1000
            SQUARE,     2, 300,  4000
            RANDOM,    70, 200,  1000
            RANDOM,     2, 400,  1000
            SPIKES,    70, 300,  2000
            """)
    void wideLinkServesAsWellAsWithAFixedWindow(Shape shape, long millis, long moreMillis, long period) {
        LongUnaryOperator delay = now -> millis + (now < 3_000 ? 0 : Math.round(moreMillis * shape.at(now, period)));

        Figures with = run(link, now -> WIDE, delay, 1_000_000, 8);
        Figures fixed = run(new LinkEstimate(0, MOST, MOST, 500 * MILLI), now -> WIDE, delay, 1_000_000, 8);

        assertThat(with.ninetieth()).isLessThanOrEqualTo(fixed.ninetieth() * 6 / 5);
    }

    /** If the way has become longer, a trial now and then ends in doubling, which makes a longer queue once. */
    @ParameterizedTest(name = "from {0} to {1} bytes a second, and from {2} to {3} ms")
    @CsvSource(textBlock = """
              50000,   50000,   2,   2, 200
             250000,  250000,  40,  40, 200
             250000,  250000, 150, 150, 250
            1000000, 1000000, 600, 600, 350
            5000000,  250000,  40,  40, 200
              50000, 5000000,  40,  40, 200
              50000, 2000000, 150, 150, 250
             250000,  250000,   2, 150, 450
             250000,  250000, 300,   2, 200
            """)
    void narrowLinkIsKeptFullWithAShortQueue(
            long before, long after, long millisBefore, long millis, long queueMillis) {
        Figures figures = run(
                link, now -> now < 3_000 ? before : after, now -> now < 3_000 ? millisBefore : millis, 10_000_000, 15);

        assertThat(figures.perSecond()).isGreaterThan(after * 8 / 10);
        assertThat(figures.longestQueue()).isLessThan(queueMillis);
    }

    /** How the delay varies, between 0 and 1. */
    enum Shape {
        STEADY,
        SAWTOOTH,
        WAVE,
        SQUARE,
        RANDOM,
        SPIKES;

        double at(long now, long period) {
            double phase = (double) (now % period) / period;
            return switch (this) {
                case STEADY -> 0;
                case SAWTOOTH -> phase;
                case WAVE -> (1 - Math.cos(2 * Math.PI * phase)) / 2;
                case SQUARE -> phase < 0.5 ? 0 : 1;
                case RANDOM -> new SplittableRandom(now).nextDouble();
                case SPIKES -> phase < 0.98 ? 0 : 1;
            };
        }
    }

    /** @param ninetieth the 90th percentile of the milliseconds from a request's arrival to its answer */
    private record Figures(long perSecond, long ninetieth, long longestQueue) {}

    private record Request(long number, long sentAt, long answeredAt, long bytesUnderWay) {}

    /** Offers requests of 2 KB to a link that keeps their order, and measures the 15 s from a given second on. */
    private static Figures run(
            LinkEstimate link, LongUnaryOperator perSecond, LongUnaryOperator delay, long offered, long fromSecond) {
        Deque<Request> underWay = new ArrayDeque<>();
        List<Long> latencies = new ArrayList<>();
        long sentCount = 0;
        double freeAt = 0;
        double longestQueue = 0;
        for (long now = 0; now < (fromSecond + 15) * 1_000; now++) {
            while (!underWay.isEmpty() && underWay.element().answeredAt() <= now) {
                Request answered = underWay.remove();
                link.onAnswer(answered.bytesUnderWay(), answered.sentAt() * MILLI, now * MILLI);
                if (now >= fromSecond * 1_000) {
                    latencies.add(now - answered.number() * LEAST * 1_000 / offered);
                    longestQueue = Math.max(longestQueue, freeAt - now);
                }
            }
            while (sentCount * LEAST * 1_000 / offered <= now && underWay.size() * LEAST < link.bytes()) {
                freeAt = Math.max(freeAt, (double) now) + LEAST * 1_000.0 / (double) perSecond.applyAsLong(now);
                long answeredAt = (long) freeAt + delay.applyAsLong(now);
                underWay.add(new Request(sentCount++, now, answeredAt, (underWay.size() + 1) * LEAST));
            }
        }
        Collections.sort(latencies);
        return new Figures(
                latencies.size() * LEAST / 15, latencies.get(latencies.size() * 9 / 10), (long) longestQueue);
    }
}
