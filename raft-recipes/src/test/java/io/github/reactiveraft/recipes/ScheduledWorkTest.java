package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** Guarded work whose task throws what Reactor does not signal. The test runs the task, so it never has to wait. */
class ScheduledWorkTest extends RecipesFixture {

    private final Queue<Runnable> tasks = new ArrayDeque<>();

    static Stream<Throwable> neverSignalled() {
        return Stream.of(
                new NoClassDefFoundError("As planned"),
                new StackOverflowError("As planned"),
                Exceptions.bubble(new IllegalStateException("As planned")),
                Exceptions.failWithCancel());
    }

    @ParameterizedTest
    @MethodSource("neverSignalled")
    void itReachesTheCallerAndReleasesTheLock(Throwable thrown) {
        Mono<Throwable> work = Mono.<Throwable>fromCallable(() -> {
                    if (thrown instanceof Error error) {
                        throw error;
                    }
                    throw (RuntimeException) thrown;
                })
                .subscribeOn(Schedulers.fromExecutor(tasks::add));
        List<Throwable> failures =
                inBackground(first.recipes.lock("x").guard(work).onErrorResume(Mono::just));

        inBackground(Mono.fromRunnable(tasks.remove()));

        assertThat(failures).containsExactly(thrown);
        assertThat(await(second.recipes.lock("x").tryAcquire().hasElement())).isTrue();
    }

    /** The release waits only for tasks that are cancelled by then. */
    @Test
    void cancellationReachesWorkThatIsStillStarting() {
        List<String> steps = new ArrayList<>();
        Sinks.Empty<Void> cancel = Sinks.empty();
        Mono<Void> work = Mono.when(Mono.never().doOnCancel(() -> steps.add("cancelled")), Mono.fromRunnable(() -> {
            cancel.tryEmitEmpty().orThrow();
            steps.add("started");
        }));

        inBackground(first.recipes.lock("x").guard(work).takeUntilOther(cancel.asMono()));

        assertThat(steps).containsExactly("cancelled", "started");
    }

    @Test
    void anotherSubscriberOfASharedStreamIsNoPartOfTheWork() {
        Sinks.Many<String> events = Sinks.many().unicast().onBackpressureBuffer();
        Flux<String> shared =
                events.asFlux().publishOn(Schedulers.fromExecutor(tasks::add)).share();
        List<Throwable> failures = inBackground(first.recipes
                .lock("x")
                .guard(shared.then(Mono.<Throwable>empty()))
                .onErrorResume(Mono::just));
        shared.subscribe(event -> {
            throw new NoClassDefFoundError("As planned");
        });
        tasks.remove().run();

        events.tryEmitNext("event").orThrow();
        inBackground(Mono.fromRunnable(tasks.remove()));

        assertThat(failures).isEmpty();
        assertThat(await(second.recipes.lock("x").tryAcquire().hasElement())).isFalse();
    }
}
