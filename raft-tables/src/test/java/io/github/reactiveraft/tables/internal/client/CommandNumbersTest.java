package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class CommandNumbersTest {

    record Pay(String item) implements Command<String> {}

    private final Calls shard = new Calls(new ScriptedGroup(), VirtualTimeScheduler.create());
    private final CommandNumbers numbers = new CommandNumbers();
    private final List<String> sent = new ArrayList<>();

    @Test
    void commandWithoutAnOutcomeKeepsItsNumberUntilItHasOne() {
        Mono<String> unknown = Mono.error(new RaftException.OutcomeUnknown("no answer", null));

        Stream.of(pay("a", unknown), pay("b", unknown), pay("b", done()), pay("a", done()), pay("a", done()))
                .forEach(call -> call.onErrorComplete().subscribe());

        assertThat(sent).containsExactly("a/1", "b/2", "b/2", "a/1", "a/3");
    }

    @Test
    void cancelledCommandKeepsItsNumberOnlyIfItsResultHasNotArrived() {
        pay("a", Mono.never()).subscribe().dispose();
        pay("a", done()).flux().take(1).subscribe();
        pay("a", done()).subscribe();

        assertThat(sent).containsExactly("a/1", "a/1", "a/2");
    }

    @Test
    void nothingIsSentAfterAKeyWasReused() {
        Refusal reused = new Refusal(new Refusal.KeyReused());
        pay("a", Mono.error(reused)).onErrorComplete().subscribe();

        assertThat(pay("a", done()).toFuture()).isCompletedExceptionally();
        assertThat(sent).containsExactly("a/1");
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                arguments(new RaftException.Rejected("is invalid", null), "done"),
                arguments(new RaftException.NewerVersion("not yet"), "Unavailable"),
                arguments(new RaftException.OutcomeUnknown("no answer", null), "Unavailable"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void commandInLineIsSentOnlyIfTheFailureBeforeItIsFinal(RaftException failure, String outcome) {
        Sinks.One<String> first = Sinks.one();
        inLine("a", first.asMono()).subscribe();
        CompletableFuture<String> second = inLine("b", done()).toFuture();

        first.emitError(failure, FAIL_FAST);

        assertThat(second).isCompletedWithValue(outcome);
        assertThat(sent.contains("b/2")).isEqualTo(outcome.equals("done"));
    }

    @ParameterizedTest
    @CsvSource({"true, done", "false, Unavailable"})
    void cancellationStopsTheLineOnlyIfTheCommandHasNoResultYet(boolean hasResult, String outcome) {
        Sinks.One<String> second = Sinks.one();
        Disposable withoutDemand = numbers.inTurn(shard, "", pay("a", hasResult ? done() : Mono.never()))
                .subscribeWith(new BaseSubscriber<String>() {
                    @Override
                    protected void hookOnSubscribe(Subscription subscription) {}
                });
        inLine("b", second.asMono()).subscribe();
        CompletableFuture<String> third = inLine("c", done()).toFuture();

        withoutDemand.dispose();
        second.emitValue("done", FAIL_FAST);

        assertThat(third).isCompletedWithValue(outcome);
        assertThat(sent).hasSize(hasResult ? 3 : 1);
    }

    private static Mono<String> done() {
        return Mono.just("done").hide();
    }

    /** Gives the result, or the kind of the failure. */
    private Mono<String> inLine(String item, Mono<String> answer) {
        return numbers.inTurn(shard, "", pay(item, answer))
                .onErrorResume(failure -> Mono.just(failure.getClass().getSimpleName()));
    }

    private Mono<String> pay(String item, Mono<String> answer) {
        return numbers.numbered(new Pay(item), shard, "key", "", end -> answer.doFirst(() -> sent.add(item + end)));
    }
}
