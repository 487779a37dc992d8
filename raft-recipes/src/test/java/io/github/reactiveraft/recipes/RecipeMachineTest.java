package io.github.reactiveraft.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Refused;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

class RecipeMachineTest {

    private static final EncodedValue LARGEST = new EncodedValue(new byte[Limits.VALUE_BYTES]);

    private final RecipeMachine machine = new RecipeMachine();
    private final List<RecipeMessage> changes = new ArrayList<>();
    private Instant time = Instant.parse("2026-01-01T00:00:00Z");
    private long index;

    /** Logs and snapshots of releases hold these records. The file may only get more lines. */
    @Test
    void theSchemaStaysAsItWasReleased() throws IOException {
        Stream<String> schema = Schema.TYPES.stream()
                .map(type -> type.getKey() + " " + type.getValue().getName()
                        + Stream.of(type.getValue().getRecordComponents())
                                .map(part -> part.getGenericType().getTypeName() + " " + part.getName())
                                .toList());

        assertThat(schema.map(line -> line.replaceAll("([a-z]+\\.)+", "")))
                .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/schema.txt")));
        assertThat(Schema.CODEC.encode(new SessionRules.Renewed(true, 2, List.of())))
                .asHexString()
                .isEqualTo("0E" + "01" + "0000000000000002" + "00000000");
        assertThat(Schema.CODEC.encode(new MapRules.Get("ü", "")))
                .asHexString()
                .isEqualTo("2D" + "00000002C3BC" + "00000000");
    }

    /** An exception in {@code apply} would stop every member. */
    @Test
    void aDamagedCommandIsRefusedByTheCodecOrDoesNoHarm() {
        RandomGenerator random = new SplittableRandom(1);
        int refusedCount = 0;
        for (int round = 0; round < 300; round++) {
            for (RecipeMessage command : allCommands(open())) {
                byte[] bytes = Schema.CODEC.encode(command);
                bytes[random.nextInt(bytes.length)] ^= (byte) (random.nextBoolean() ? 0 : 1 << random.nextInt(8));
                RecipeMessage damaged;
                try {
                    damaged = machine.commandCodec().decode(ByteBuffer.wrap(bytes));
                } catch (IllegalArgumentException refused) {
                    refusedCount++;
                    continue;
                }
                assertThat(apply(damaged)).isNotNull();
                time = time.plusMillis(random.nextInt(30));
            }
        }
        assertThat(refusedCount).isBetween(300, 3_000);

        RecipeMachine restored = new RecipeMachine();
        restored.restore(Flux.from(machine.snapshot())).block();
        assertThat(restored.digest()).isEqualTo(machine.digest());
        assertThat(Chunks.join(Flux.from(restored.snapshot())).block())
                .isEqualTo(Chunks.join(Flux.from(machine.snapshot())).block());
    }

    @Test
    void recipesUseOnlyThePublicApiItsBoundaryAndTheStoreOfTheTables() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/io"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(
                            file -> assertThat(file)
                                    .content(UTF_8)
                                    .doesNotContainPattern(
                                            "reactiveraft\\.(?!recipes|api\\.[A-Z]|tables\\.internal\\.store\\."
                                                    + "|api\\.session\\.(BlockingCalls|UserCodeGuard|SubscriberHooks|SharedSchedulers|PayloadCodec|LibraryFeature);)"));
        }
    }

    @Test
    void aCommandCannotPassAsAQuery() {
        ByteBuffer write = ByteBuffer.wrap(Schema.CODEC.encode(new CounterRules.Add("x", 1)));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> machine.queryCodec().decode(write))
                .withMessageContaining("is no Query");
    }

    /** A role that is limited to some names may send any command that touches none. */
    @Test
    void onlyTheCommandsOfASessionAndItsClaimsTouchNoName() {
        assertThat(allCommands(open()))
                .filteredOn(command -> RecipeAccess.of(command).names().isEmpty())
                .<Class<?>>map(Object::getClass)
                .containsOnly(
                        SessionRules.Open.class,
                        SessionRules.OpenAs.class,
                        SessionRules.Renew.class,
                        SessionRules.Close.class,
                        ClaimRules.Release.class,
                        QueueRules.Settle.class);
    }

    @Test
    void aFullStateRefusesDataButItsQueuesCanBeEmptied() {
        QueueRules.Offer offer = new QueueRules.Offer("q", LARGEST, 0);
        IntStream.range(0, 256).forEach(n -> assertThat(apply(offer)).isInstanceOf(Numeric.class));

        assertThat(apply(offer)).asString().contains("256 MiB, which is their limit");
        assertThat(apply(new MapRules.Put("m", "k", MapRules.ANY, EncodedValue.EMPTY, 0)))
                .isInstanceOf(Refused.class);

        SessionRules.Id session = open();
        apply(new ClaimRules.Acquire(session, 1, new QueueRules.NextItem("q"), true));
        apply(new QueueRules.Settle(session, 1, true, 0));
        assertThat(apply(offer)).isInstanceOf(Numeric.class);
    }

    @Test
    void manyKeysExpireInPortions() {
        IntStream.range(0, 1_500)
                .forEach(n -> apply(new MapRules.Put("m", "k" + n, MapRules.ANY, EncodedValue.EMPTY, 5)));

        assertThat(wake()).hasSize(1_000);
        assertThat(wake()).hasSize(500);
        assertThat(machine.nextWakeup()).isEmpty();
    }

    @Test
    void expiredKeysAreToldUntilTheLastPortionIsDeleted() {
        IntStream.range(0, 1_500)
                .forEach(n -> apply(new MapRules.Put("m", "k" + n, MapRules.ANY, EncodedValue.EMPTY, 5)));
        assertThat(machine.figures()).doesNotContainKey("copies expired-rows");

        wake();
        assertThat(machine.figures()).containsKey("copies expired-rows");

        wake();
        assertThat(machine.figures()).doesNotContainKey("copies expired-rows");
    }

    @Test
    void sessionsThatEndTogetherHandNothingToEachOtherAndLeaveNothing() {
        SessionRules.Id holder = open();
        SessionRules.Id dying = open();
        time = time.plusMillis(50);
        SessionRules.Id living = open();
        Stream.of(holder, dying, living)
                .forEach(session ->
                        apply(new ClaimRules.Acquire(session, 1, PermitRules.Permits.of("x", 1, 1, ""), true)));

        assertThat(wake()).containsExactly(new ClaimRules.Granted(living.index(), 1, index));
        assertThat(wake()).isEmpty();
        assertThat(apply(new SessionRules.Renew(living))).isEqualTo(new SessionRules.Renewed(false, index, List.of()));
        assertThat(machine.digest()).isEqualTo(new RecipeMachine().digest());
    }

    private static List<RecipeMessage> allCommands(SessionRules.Id session) {
        MapRules.Put put = new MapRules.Put("m", "k", MapRules.ANY, EncodedValue.EMPTY, 100);
        return List.of(
                new SessionRules.Open(600),
                new ClaimRules.Acquire(session, 1, PermitRules.Permits.of("p", 3, 2, "o"), true),
                new ClaimRules.Acquire(session, 2, PermitRules.Permits.listed("p", 3, EncodedValue.EMPTY), true),
                new ClaimRules.Acquire(session, 3, new QueueRules.NextItem("q"), true),
                new QueueRules.Offer("q", EncodedValue.EMPTY, 10),
                new SessionRules.Renew(session),
                new QueueRules.Settle(session, 3, false, 10),
                new ClaimRules.Release(session, 1),
                put,
                new MapRules.PutIfEqual(EncodedValue.EMPTY, put),
                new MapRules.Remove("m", "k", MapRules.ANY),
                new TransactionRules.Commit(
                        session,
                        List.of(),
                        List.of(new TransactionRules.HasVersion("m", "absent", MapRules.ABSENT)),
                        List.of(
                                new TransactionRules.Put("m", "j", EncodedValue.EMPTY, 0, true),
                                new TransactionRules.Remove("m", "k"))),
                new TransactionRules.Commit(
                        session,
                        List.of(new TransactionRules.Held("p", session, 2, 1)),
                        List.of(new TransactionRules.HasValue("m", "j", EncodedValue.EMPTY)),
                        List.of()),
                new CounterRules.Add("c", 1),
                new LegacyRateLimitRules.Reserve("r", 1_000_000, 5_000_000, 10),
                new SessionRules.OpenAs(new SessionRules.Open(600), "who"),
                new PermitRules.Resize("p", 2),
                new RevocationRules.RevokeHolders("p", 0),
                new TokenBucketRules.Take("r", new TokenBucketRules.Rate(5, 5), 2, 10),
                new ClaimRules.Acquire(session, 4, new QueueRules.NextItem("q"), true),
                new QueueSizeAndRemovalRules.Move(session, 4, "dead"),
                new QueueSizeAndRemovalRules.Cancel("q", 5),
                new QueueSizeAndRemovalRules.Clear("dead"),
                new QuotaRules.Announce(new QuotaRules.Share("n1", 1L << 30), List.of("n1", "n2")),
                new RevocationRules.RevokeSession(session.index(), false),
                new SessionRules.Close(session));
    }

    private SessionRules.Id open() {
        return (SessionRules.Id) apply(new SessionRules.OpenAs(new SessionRules.Open(1_000), ""));
    }

    private List<RecipeMessage> wake() {
        Wakeup<RecipeMessage> wakeup = machine.nextWakeup().orElseThrow();
        time = wakeup.at();
        apply(wakeup.command());
        return changes;
    }

    private RecipeMessage apply(RecipeMessage command) {
        changes.clear();
        return machine.apply(command, new LogEntryContext(++index, 1, time, changes));
    }
}
