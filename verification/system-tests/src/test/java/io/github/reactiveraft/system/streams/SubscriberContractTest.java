package io.github.reactiveraft.system.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.recipes.Lease;
import io.github.reactiveraft.recipes.MapCache;
import io.github.reactiveraft.tables.ServiceClient;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.test.subscriber.TestSubscriber;
import reactor.util.context.Context;

/**
 * What a subscriber does stays outside. Every public stream has the same outcome under each operator, and the cluster
 * goes on serving. That is checked while all runs, and after all is closed, when calls fail at once. Reactor's global
 * schedulers run no task meanwhile, as if the application kept them busy.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SubscriberContractTest {

    /** While all runs, these wait for something that does not happen here. */
    private static final Set<String> QUIET = Set.of(
            "node.terminated",
            "host.terminated",
            "lease.lost",
            "queue.consume",
            "service.consume",
            "map.watch",
            "quota.keep");

    /** These give back a result that nobody receives. A {@code contextWrite} is a part of their guard. */
    private static final Set<String> WITH_RESOURCE = Set.of("acquire", "tryAcquire", "cache");

    private static final String ANSWERED = "answered";

    private final Scheduler ownTimers = Schedulers.newSingle("contract");

    @SuppressWarnings("NullAway.Init")
    private Product running;

    private List<PublicStream> ofRunning = List.of();
    private List<PublicStream> ofClosed = List.of();

    @BeforeAll
    void start(@TempDir Path directory) {
        running = new Product(directory.resolve("running"));
        ofRunning = PublicStream.allOf(running);
        Product closed = new Product(directory.resolve("closed"));
        ofClosed = PublicStream.allOf(closed);
        closed.close();
        VirtualTimeScheduler.getOrSet();
    }

    @AfterAll
    void stop() {
        VirtualTimeScheduler.reset();
        running.close();
        ownTimers.dispose();
    }

    Stream<PublicStream> answering() {
        return ofRunning.stream().filter(stream -> !isQuiet(stream) && !ends(stream));
    }

    Stream<PublicStream> quiet() {
        return ofRunning.stream().filter(SubscriberContractTest::isQuiet);
    }

    Stream<PublicStream> closed() {
        return ofClosed.stream();
    }

    private static boolean isQuiet(PublicStream stream) {
        return QUIET.contains(stream.name()) || stream.toString().matches("(node|client)\\.watch\\(String.*");
    }

    private static boolean ends(PublicStream stream) {
        return Set.of("close", "release").contains(stream.method().getName());
    }

    @Test
    void coversEveryTypeThatHasStreams() {
        // The library is the subscriber of the first three. The last one only transforms a stream of its caller.
        List<Class<?>> others =
                List.of(StateMachine.class, CheckpointCodec.class, ServiceClient.KeySource.class, WatchPosition.class);
        Set<String> packages = Set.of(
                "io.github.reactiveraft.api",
                "io.github.reactiveraft.api.host",
                "io.github.reactiveraft.tables",
                "io.github.reactiveraft.recipes");

        List<Class<?>> uncovered = new ClassFileImporter()
                .importPackages(packages).stream()
                        .filter(type -> packages.contains(type.getPackageName()))
                        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                        .<Class<?>>map(JavaClass::reflect)
                        .filter(type -> Stream.of(type.getDeclaredMethods())
                                .anyMatch(
                                        each -> Modifier.isPublic(each.getModifiers()) && PublicStream.isStream(each)))
                        .filter(type -> ofRunning.stream()
                                .noneMatch(stream ->
                                        type.isInstance(stream.target().get())))
                        .filter(type -> others.stream().noneMatch(other -> other.isAssignableFrom(type)))
                        .toList();

        assertThat(uncovered).isEmpty();
    }

    @ParameterizedTest
    @MethodSource({"answering", "closed"})
    void outcomeIsTheSameUnderEveryOperator(PublicStream stream) {
        String plain = outcome(first(stream.call()));

        assertThat(outcome(first(stream.call()).retry(2))).as("retry").isEqualTo(plain);
        assertThat(outcome(first(stream.call()).onErrorContinue((failure, value) -> {})))
                .as("onErrorContinue")
                .isEqualTo(plain);
        Flux<?> cached = first(stream.call()).cache();
        assertThat(List.of(outcome(cached), outcome(cached))).as("cache").containsOnly(plain);

        first(stream.call()).onErrorComplete().subscribe().dispose();
        outcome(first(stream.call()).timeout(Duration.ofNanos(1), Flux.empty(), ownTimers));
        assertThat(outcome(first(stream.call())))
                .as("after a cancellation and a timeout")
                .isEqualTo(plain);
    }

    @ParameterizedTest
    @MethodSource({"answering", "quiet", "closed"})
    void withoutDemandNothingComesAndNobodyWaits(PublicStream stream) {
        TestSubscriber<Object> idle = TestSubscriber.builder().initialRequest(0).build();

        stream.call().subscribe(idle);
        running.serve().block(Product.LIMIT);
        idle.cancel();

        assertThat(idle.getReceivedOnNext()).isEmpty();
        assertThat(idle.getProtocolErrors()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource({"answering", "closed"})
    void endlessRetryAndRepeatLeaveTheLoopOfANodeFree(PublicStream stream) {
        AtomicInteger rounds = new AtomicInteger();
        Sinks.Empty<Void> repeated = Sinks.empty();
        Flux<?> endless = first(stream.call())
                .doOnSubscribe(again -> {
                    if (rounds.incrementAndGet() == 2) {
                        repeated.tryEmitEmpty();
                    }
                })
                .retry()
                .repeat();

        // The result comes on the node's loop, which therefore subscribes.
        Disposable subscription = running.node.submit(1L).thenMany(endless).subscribe();
        try {
            assertThat(outcome(repeated.asMono().then(running.node.submit(1L)))).isEqualTo(ANSWERED);
        } finally {
            subscription.dispose();
        }
    }

    @ParameterizedTest
    @MethodSource({"answering", "quiet", "closed"})
    void noOperatorOfTheLibrarySeesTheSubscribersHooks(PublicStream stream) {
        Context hooks = Product.value(Mono.deferContextual(context -> Mono.just(Context.of(context)))
                .onErrorContinue((failure, value) -> {})
                .doOnDiscard(Object.class, value -> {}));
        Queue<String> reached = new ConcurrentLinkedQueue<>();
        TestSubscriber<Object> subscriber =
                TestSubscriber.builder().contextPutAll(hooks).initialRequest(1).build();

        Hooks.onEachOperator("contract", Operators.lift((Scannable operator, CoreSubscriber<Object> next) -> {
            if (hooks.stream()
                    .anyMatch(
                            hook -> hook.getValue().equals(next.currentContext().getOrDefault(hook.getKey(), null)))) {
                reached.add(operator.stepName());
            }
            return next;
        }));
        try {
            stream.call().subscribe(subscriber);
            running.serve().block(Product.LIMIT);
        } finally {
            Hooks.resetOnEachOperator("contract");
            subscriber.cancel();
        }

        subscriber.getReceivedOnNext().forEach(SubscriberContractTest::giveBack);
        if (WITH_RESOURCE.contains(stream.method().getName())) {
            reached.removeIf("contextWrite"::equals);
        }
        // With automatic context propagation, Reactor itself puts this around each publisher that is not its own.
        reached.removeIf("contextWriteRestoringThreadLocals"::equals);
        // These make a Flux of the application's own work, which gets the hooks back.
        assertThat(reached).isSubsetOf("source(FluxJust)", "FluxFromMono()");
    }

    private static Flux<Object> first(Publisher<?> stream) {
        return Flux.<Object>from(stream).take(1).doOnNext(SubscriberContractTest::giveBack);
    }

    private static void giveBack(Object value) {
        if (value instanceof Lease lease) {
            lease.release().subscribe();
        } else if (value instanceof MapCache<?> cache) {
            cache.close();
        }
    }

    /** Commands go on meanwhile, so that a watch has something to tell. */
    private String outcome(Publisher<?> stream) {
        Mono<String> outcome = Flux.from(stream)
                .then(Mono.just(ANSWERED))
                .onErrorResume(failure -> Mono.just(failure.getClass().getSimpleName()));
        Mono<String> traffic = Mono.defer(running::serve)
                .delaySubscription(Duration.ofMillis(20), ownTimers)
                .repeat()
                .then(Mono.never());
        return Product.value(outcome.or(traffic));
    }
}
