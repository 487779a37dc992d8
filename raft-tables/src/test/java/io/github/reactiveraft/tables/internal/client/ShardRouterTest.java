package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Event;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class ShardRouterTest {

    record Pay(String account) implements Command<Integer> {}

    record Paid(int amount) {}

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final List<ScriptedGroup> groups = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {-1, 2})
    void shardThatDoesNotExistIsRefused(int number) {
        ServiceClient bank = client(2, false);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> bank.shard(number))
                .withMessage("The shards are 0 to 1, not " + number);
    }

    @Test
    void keyOfAnotherTypeIsRefusedOnlyIfItCouldSelectTheWrongShard() {
        ServiceClient sharded = client(2, false);

        assertThatIllegalArgumentException().isThrownBy(() -> sharded.shardFor(7L));
        assertThat(sharded.shardFor("ann").submit(new Pay("ann")).toFuture())
                .isCompletedWithValue(ShardKey.shardOfKey("ann", 2));
        assertThat(client(1, false).shardFor(7L).submit(new Pay("ann")).toFuture())
                .isCompletedWithValue(2);
    }

    @Test
    void closingTheClientOfOneShardLeavesItsGroupToTheWholeClient() {
        ServiceClient bank = client(2, false);

        bank.shard(0).close().subscribe();
        assertThat(groups).noneMatch(group -> group.isClosed);

        bank.close().subscribe();
        assertThat(groups).allMatch(group -> group.isClosed);
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "1,", "2, ''", "2,"})
    void eventsWithoutAPositionBeginAtThePresent(int shardCount, @Nullable String position) {
        ServiceClient bank = client(shardCount, false);
        groups.forEach(group -> group.inTurn(BuiltIn.GetHead.class, Mono.just(new BuiltIn.Head("h", 9, 3, 8, true))));
        groups.get(0)
                .nextWatches
                .add(Flux.just(new Change<>(
                        10, ServiceMessage.of("{\"topic\":\"event/Paid\",\"number\":4,\"value\":{\"amount\":5}}"))));

        assertThat(bank.events(Paid.class, position).map(Event::value).next().toFuture())
                .isCompletedWithValue(new Paid(5));
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "2, false, false", "2, true, true"})
    void keysHoldEverywhereInOneGroupOrIfTheirTargetsAreRecorded(int count, boolean areRecorded, boolean hold) {
        List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients = new ArrayList<>();
        IntStream.range(0, count).forEach(shard -> clients.add(newGroup()));

        assertThat(Calls.ofShards(clients, time, areRecorded))
                .extracting(Calls::keysHoldEverywhere)
                .containsOnly(hold);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 2", "255, 2", "256, 0"})
    void targetIsRecordedOnlyForAValidKey(int keyLength, int sentCount) {
        ServiceClient bank = client(2, true);
        groups.forEach(group -> group.inTurn(BuiltIn.Target.class, Mono.empty()));

        CompletableFuture<Integer> result =
                bank.submit(new Pay("ann"), "k".repeat(keyLength)).toFuture();

        assertThat(result.isCompletedExceptionally()).isEqualTo(sentCount == 0);
        assertThat(groups.stream().flatMap(group -> group.keys.stream())).hasSize(sentCount);
    }

    static Stream<Arguments> failuresOfTheRecord() {
        return Stream.of(
                arguments(
                        FailureReason.UNKNOWN_KEY_OPTION.attachTo(new RaftException.Rejected("is unknown", null)),
                        RaftException.NewerVersion.class),
                arguments(new RaftException.Overloaded("is full"), RaftException.Overloaded.class),
                arguments(new RaftException.OutcomeUnknown("no answer", null), RaftException.Unavailable.class));
    }

    @ParameterizedTest
    @MethodSource("failuresOfTheRecord")
    void commandIsDefinitelyNotDoneIfItsTargetWasNotRecorded(RaftException cause, Class<?> told) {
        ServiceClient bank = client(2, true);
        groups.forEach(group -> group.inTurn(BuiltIn.Target.class, Mono.error(cause)));

        StepVerifier.create(bank.submit(new Pay("ann"), "key"))
                .expectErrorMatches(
                        failure -> failure.getClass() == told && ((RaftException) failure).isDefinitelyNotDone())
                .verify(Duration.ofSeconds(10));
        assertThat(groups).allMatch(group -> group.received(Pay.class).isEmpty());
    }

    private ServiceClient client(int shardCount, boolean keysHoldAcrossShards) {
        HostClient hosts = (HostClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostClient.class}, (proxy, group, args) -> newGroup());
        return Service.named("bank")
                .shards(shardCount)
                .shardKey(Pay.class, "account")
                .idempotencyKeysAcrossShards(keysHoldAcrossShards)
                .command(Pay.class, (pay, tx) -> 0)
                .build()
                .client(hosts, "bank", time);
    }

    /** It answers a payment with its own number. */
    private ScriptedGroup newGroup() {
        ScriptedGroup group = new ScriptedGroup();
        group.inTurn(Pay.class, Mono.just(groups.size()));
        groups.add(group);
        return group;
    }
}
