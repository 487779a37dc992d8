package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.HeapBudget;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the replicas do at the limits of numbers, of the quota and of the heap. */
class DataLimitsTest {

    private final RecipeMachine machine = new RecipeMachine();
    private Instant time = Instant.parse("2026-01-01T00:00:00Z");
    private int version = 2;
    private long index;

    @ParameterizedTest
    @CsvSource({"9223372036854775806, 1", "-9223372036854775807, -1"})
    void counterReachesItsLimitButDoesNotOverflow(long start, long step) {
        apply(new CounterRules.Add("c", start));

        assertThat(apply(new CounterRules.Add("c", step))).isEqualTo(number(start + step));
        assertThat(apply(new CounterRules.Add("c", step))).asString().contains("would overflow");
        assertThat(machine.query(new CounterRules.Get("c"))).isEqualTo(number(start + step));
    }

    @Test
    void counterThatIsBackAtZeroTakesNoRoom() {
        apply(new CounterRules.Add("c", 5));

        assertThat(apply(new CounterRules.Add("c", -5))).isEqualTo(number(0));
        assertThat(machine.usage().usedBytes()).isZero();
    }

    @Test
    void rateLimitOfVersion1TakesNothingIfTheWaitIsTooLong() {
        version = 1;
        long second = 1_000_000_000;

        assertThat(LongStream.of(0, 999, 1_000)
                        .mapToObj(wait -> apply(new LegacyRateLimitRules.Reserve("r", second, second, wait))))
                .containsExactly(number(0), number(-1), number(1_000));
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 1_001})
    void rateLimitOfVersion1RefusesACostThatIsNotWithinItsBurst(long cost) {
        ByteBuffer command = ByteBuffer.wrap(Schema.CODEC.encode(new LegacyRateLimitRules.Reserve("r", 1, 1_000, 0)));
        command.putLong(command.limit() - 3 * Long.BYTES, cost);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> machine.commandCodec().decode(command))
                .withMessageContaining("A cost in nanoseconds");
    }

    @Test
    void atTheQuotaOnlyASemaphoreThatHasASizeCanBeResized() {
        apply(new QuotaRules.Announce(new QuotaRules.Share("n1", QuotaRules.LEAST_BYTES), List.of("n1")));
        apply(new PermitRules.Resize("old", 2));
        apply(new QueueRules.Offer("q", bytes(Limits.VALUE_BYTES), 0));

        assertThat(apply(new PermitRules.Resize("new", 3))).asString().contains("which is their limit");
        assertThat(apply(new PermitRules.Resize("old", 3))).isEqualTo(MessageTypes.Numeric.NONE);
    }

    @Test
    void allowedPermitsNeedNoRetryEvenIfTheyMustBeWaitedFor() {
        TokenBucketRules.Take take = new TokenBucketRules.Take("r", new TokenBucketRules.Rate(1, 1_000), 1, 1_000);

        assertThat(Stream.of(take, take, take).map(each -> ((RateDecision) apply(each)).retryAfter()))
                .containsExactly(Duration.ZERO, Duration.ZERO, Duration.ofMillis(2_012));
    }

    /** A log of version 1 must give the results that it gave when it was written. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1002"})
    void keyBehindAFullPortionOfExpiriesIsAbsentFromVersion2On(int commandVersion, long result) {
        version = commandVersion;
        IntStream.rangeClosed(1_000, 2_000)
                .forEach(n -> apply(new MapRules.Put("m", "k" + n, MapRules.ANY, EncodedValue.EMPTY, 5)));
        time = time.plusMillis(5);

        assertThat(apply(new MapRules.Put("m", "k2000", MapRules.ABSENT, EncodedValue.EMPTY, 0)))
                .isEqualTo(number(result));
    }

    @Test
    void oneCommandClearsOnlyAPortionOfAQueueAndTheReadyItemsFirst() {
        apply(new QueueRules.Offer("q", EncodedValue.EMPTY, 1_000));
        IntStream.rangeClosed(0, QueueSizeAndRemovalRules.MOST_CLEARED)
                .forEach(n -> apply(new QueueRules.Offer("q", EncodedValue.EMPTY, 0)));

        assertThat(apply(new QueueSizeAndRemovalRules.Clear("q"))).isEqualTo(number(10_000));
        assertThat(machine.query(new QueueSizeAndRemovalRules.Count("q")))
                .isEqualTo(new QueueSizeAndRemovalRules.Counted(1, 1, 0));
    }

    @Test
    void dataBeyondTheQuotaTakesTheSpaceOfLeasesOnlyInVersion1() {
        version = 1;
        EncodedValue large = bytes(Limits.VALUE_BYTES);
        apply(new QueueRules.Offer("q", bytes(Limits.VALUE_BYTES / 2), 0));
        IntStream.range(0, 256).forEach(n -> apply(new QueueRules.Offer("q", large, 0)));
        SessionRules.Id session = (SessionRules.Id) apply(new SessionRules.Open(1_000));

        assertThat(claimUntilRefused(session))
                .isEqualTo("The recipes hold 320 MiB, which is their limit: remove keys or take items from queues");
        long usedInVersion1 = machine.usage().usedBytes();

        version = 2;
        assertThat(claimUntilRefused(session)).endsWith("release leases, remove data, or raise the quota");
        assertThat(machine.usage().usedBytes() - usedInVersion1).isBetween(500_000L, 700_000L);
    }

    @Test
    void itemCannotBeOfferedToAQueueWithAnOverlongName() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new QueueRules.Offer("q".repeat(2 * Limits.TEXT_LENGTH), EncodedValue.EMPTY, 0))
                .withMessageContaining("The length of a name");
    }

    @Test
    void atTheQuotaOnlyARateLimitThatHasABucketOrADebtGivesPermits() {
        TokenBucketRules.Rate rate = new TokenBucketRules.Rate(10, 1_000);
        apply(new QuotaRules.Announce(new QuotaRules.Share("n1", QuotaRules.LEAST_BYTES), List.of("n1")));
        apply(new TokenBucketRules.Take("bucket", rate, 1, 0));
        apply(LegacyRateLimitRules.reserve(new TokenBucketRules.Take("debt", rate, 1, 0)));
        apply(new QueueRules.Offer("q", bytes(Limits.VALUE_BYTES), 0));

        assertThat(apply(new TokenBucketRules.Take("new", rate, 1, 0)))
                .asString()
                .contains("which is their limit");
        assertThat(Stream.of("bucket", "debt")
                        .map(name -> (RateDecision) apply(new TokenBucketRules.Take(name, rate, 1, 0))))
                .allMatch(RateDecision::isAllowed);
    }

    /** A row takes 256 bytes and its value, and the heap has a reserve of 100. */
    @ParameterizedTest
    @CsvSource({
        "lease, -199, 1000, true",
        "lease, -200, 1000, false",
        "count, 206, 1000, true",
        "count, 205, 1000, false",
        "count, -500, 0, true",
        "data, 266, 1000, true",
        "data, 265, 1000, false",
        "data, -500, 0, true",
        "larger value, -500, 1000, false",
        "equal value, -500, 1000, true"
    })
    void fullHeapRefusesDataFirstAndLeasesLastAndLeavesAFullQuotaToTheLog(
            String kind, long room, long leftOfQuota, boolean fits) {
        MapRules.Put put = new MapRules.Put("m", "k", MapRules.ANY, bytes(10), 0);
        MessageTypes.Command<?> command = switch (kind) {
            case "lease" -> new SessionRules.Open(1_000);
            case "count" -> new CounterRules.Add("c", 1);
            case "data" -> put;
            case "larger value" -> new MapRules.PutIfEqual(bytes(9), put);
            default -> new MapRules.PutIfEqual(bytes(10), put);
        };

        assertThat(QuotaRules.fitsHeap(command, new Heap(room, 100), new QuotaRules.Used(5_000 - leftOfQuota, 5_000)))
                .isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource({"256, true", "255, false"})
    void firstShareNeedsACommandOnlyIfItIsNotTheDefault(long mebibytes, boolean isIncluded) {
        QuotaRules.Shares none = (QuotaRules.Shares) machine.query(new QuotaRules.GetShares());

        assertThat(none.include(new QuotaRules.Announce(new QuotaRules.Share("n1", mebibytes << 20), List.of("n1"))))
                .isEqualTo(isIncluded);
    }

    private record Heap(long room, long reserve) implements HeapBudget {}

    private String claimUntilRefused(SessionRules.Id session) {
        PermitRules.Permits place = PermitRules.Permits.listed("service/s", 100_000, bytes(Limits.NOTE_BYTES));
        for (int count = 0; count < 10_000; count++) {
            if (apply(new ClaimRules.Acquire(session, index, place, false)) instanceof MessageTypes.Refused refused) {
                return refused.reason();
            }
        }
        return "never refused";
    }

    private RecipeMessage apply(MessageTypes.Command<?> command) {
        return machine.apply(
                command, new LogEntryContext(++index, 1, time, new ArrayList<>(), Optional.empty(), version));
    }

    private static MessageTypes.Numeric number(long value) {
        return new MessageTypes.Numeric(value);
    }

    private static EncodedValue bytes(int count) {
        return new EncodedValue(new byte[count]);
    }
}
