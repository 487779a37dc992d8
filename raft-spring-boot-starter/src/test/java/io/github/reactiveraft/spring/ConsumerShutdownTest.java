package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

@Timeout(300)
@Tag("slow")
class ConsumerShutdownTest extends ApplicationFixture {

    record Sent() {}

    record Send() implements Command<Void> {}

    record Note() implements Command<Void> {}

    private static final DurableConsumer<Sent> MAILER = DurableConsumer.of("mailer", Sent.class);

    static class Mail {

        @Bean
        static Service service() {
            return Service.named("mail")
                    .consumer(MAILER)
                    .voidCommand(Note.class, (note, tx) -> {})
                    .voidCommand(Send.class, (send, tx) -> tx.emit(new Sent()))
                    .build();
        }
    }

    static class Worker {

        final CountDownLatch begun = new CountDownLatch(1);

        @Bean(destroyMethod = "dispose")
        Disposable mailer(ServiceClient client) {
            return client.consume(
                            MAILER,
                            delivery -> Mono.delay(Duration.ofSeconds(2)).doFirst(begun::countDown))
                    .subscribe();
        }
    }

    /** Its request answers when an effect has run for an event that it emits after the shutdown has begun. */
    @RestController
    static class Checkout {

        final CompletableFuture<Boolean> arrived = new CompletableFuture<>();
        private final CompletableFuture<ContextClosedEvent> closing = new CompletableFuture<>();
        private final CompletableFuture<String> sent = new CompletableFuture<>();
        private final ServiceClient client;

        Checkout(ServiceClient client) {
            this.client = client.detached();
            client.consume(MAILER, delivery -> Mono.just(sent.complete("sent"))).subscribe();
        }

        @EventListener
        void on(ContextClosedEvent event) {
            closing.complete(event);
        }

        @PostMapping("/checkout")
        Mono<String> checkout() {
            arrived.complete(true);
            return Mono.fromFuture(closing).then(client.submit(new Send())).then(Mono.fromFuture(sent));
        }
    }

    @Test
    void workersGoOnUntilTheWebServerHasFinishedItsRequests() {
        var application = start(node(1, 1) + " raft.warm-up=false", Everything.class, Mail.class, Checkout.class);
        Mono<String> response = http(application, "POST", "/checkout");
        assertThat(application.getBean(Checkout.class).arrived).succeedsWithin(LIMIT);

        application.close();

        assertThat(response.block(LIMIT)).isEqualTo("200 sent");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void workersGoOnUntilTheExecutorsHaveFinishedTheirTasks(boolean awaitsTermination, boolean isSetInCode) {
        String awaiting = " spring.task.execution.shutdown.await-termination";
        var application = start(
                node(1, 1) + " raft.warm-up=false" + awaiting + "=" + awaitsTermination + awaiting + "-period=30s",
                Everything.class,
                Mail.class,
                Checkout.class);
        Checkout checkout = application.getBean(Checkout.class);
        var executor = application.getBean("applicationTaskExecutor", ThreadPoolTaskExecutor.class);
        if (isSetInCode) {
            executor.setWaitForTasksToCompleteOnShutdown(true);
        }
        // The delay lets the earlier phases of the shutdown pass.
        CompletableFuture<Optional<String>> task = executor.submitCompletable(() -> Mono.fromFuture(checkout.closing)
                .doFirst(() -> checkout.arrived.complete(true))
                .delayElement(Duration.ofSeconds(2))
                .then(checkout.checkout())
                .blockOptional(LIMIT));
        assertThat(checkout.arrived).succeedsWithin(LIMIT);

        application.close();

        assertThat(task).succeedsWithin(LIMIT).isEqualTo(Optional.of("sent"));
    }

    static class Draining {
        final CompletableFuture<Boolean> sent = new CompletableFuture<>();

        /** Nothing shows Spring that this bean has a worker, or waits for it. */
        @Bean
        DisposableBean lastMail(ServiceClient client) {
            Disposable worker = client.consume(MAILER, delivery -> Mono.just(sent.complete(true)))
                    .subscribe();
            return () -> {
                client.submit(new Send()).then(Mono.fromFuture(sent)).block(LIMIT);
                worker.dispose();
            };
        }
    }

    @Test
    void workerGoesOnForABeanThatWaitsForIt() {
        var application = start(node(1, 1) + " raft.warm-up=false", Least.class, Mail.class, Draining.class);
        CompletableFuture<Boolean> sent = application.getBean(Draining.class).sent;

        application.close();

        assertThat(sent).isCompletedWithValue(true);
    }

    /** An application may exit when its worker ends, which blocks for ever on the thread of the shutdown. */
    @Test
    void subscriptionOfAWorkerEndsOnlyWithItsClient() {
        var application = start(node(1, 1) + " raft.warm-up=false", Least.class, Mail.class);
        var node = nodeOf(application);
        Thread closing = Thread.currentThread();
        CompletableFuture<Boolean> isOnClosingThread = application
                .getBean(ServiceClient.class)
                .consume(MAILER, delivery -> Mono.empty())
                .then(Mono.fromSupplier(() -> closing.equals(Thread.currentThread())))
                .toFuture();
        AtomicBoolean hasEndedWithTheBeans = new AtomicBoolean(true);
        var beans = (DefaultListableBeanFactory) application.getBeanFactory();
        beans.registerDisposableBean("last", () -> hasEndedWithTheBeans.set(isOnClosingThread.isDone()));

        application.close();

        assertThat(hasEndedWithTheBeans).isFalse();
        assertThat(node.status().hasEnded()).isTrue();
        assertThat(isOnClosingThread).succeedsWithin(LIMIT).isEqualTo(false);
    }

    @Test
    void effectThatClosesItsApplicationIsNotInterrupted() {
        var application = start(node(1, 1) + " raft.warm-up=false", Least.class, Mail.class);
        ServiceClient client = application.getBean(ServiceClient.class);
        client.submit(new Send()).block(LIMIT);
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();

        client.consume(
                        MAILER,
                        delivery -> DurableConsumer.blocking(() -> {
                            application.close();
                            return isInterrupted.complete(Thread.interrupted());
                        }))
                .subscribe();

        assertThat(isInterrupted).succeedsWithin(LIMIT).isEqualTo(false);
    }

    @Test
    void longEffectThatABeanWaitsForIsNotRepeated() {
        String properties = node(1, 1) + " raft.warm-up=false";
        var first = start(properties, Least.class, Mail.class);
        ServiceClient client = first.getBean(ServiceClient.class);
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        client.consume(MAILER, delivery -> Mono.fromFuture(answer).doFirst(() -> begun.complete(true)))
                .subscribe();
        client.submit(new Send()).block(LIMIT);
        assertThat(begun).succeedsWithin(LIMIT);
        ((DefaultListableBeanFactory) first.getBeanFactory())
                .registerDisposableBean("drain", () -> answer.complete(true));

        first.close();

        ServiceClient restarted = start(properties, Least.class, Mail.class).getBean(ServiceClient.class);
        assertThat(restarted.read(new BuiltIn.GetBacklog("mailer")).block(LIMIT))
                .matches(backlog -> backlog.waiting() == 0);
    }

    @Test
    void timeoutOfThePhasesDoesNotLengthenTheWaitForAnEffect() {
        var application = start(
                node(1, 1) + " raft.warm-up=false spring.lifecycle.timeout-per-shutdown-phase=90s",
                Least.class,
                Mail.class);
        ServiceClient client = application.getBean(ServiceClient.class);
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        client.consume(MAILER, delivery -> Mono.never().doFirst(() -> begun.complete(true)))
                .subscribe();
        client.submit(new Send()).block(LIMIT);
        assertThat(begun).succeedsWithin(LIMIT);

        assertThat(CompletableFuture.runAsync(application::close)).succeedsWithin(LIMIT);
    }

    @Test
    void workerOutlastsAStopOfTheContextAndStillStopsInOrderAtItsClose() throws InterruptedException {
        String properties = node(1, 1) + " raft.warm-up=false";
        ConfigurableApplicationContext first = start(properties, Least.class, Mail.class, Worker.class);
        first.stop();
        first.getBean(ServiceClient.class).submit(new Send()).block(LIMIT);
        assertThat(first.getBean(Worker.class).begun.await(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();

        first.close();

        ServiceClient restarted = start(properties, Least.class, Mail.class).getBean(ServiceClient.class);
        assertThat(restarted.read(new BuiltIn.GetBacklog("mailer")).block(LIMIT))
                .matches(backlog -> backlog.waiting() == 0);
    }

    @Test
    void commandsOfAnEffectCountForNoRequest() {
        IdempotencyKeys keys = new IdempotencyKeys(RaftProperties.KeyMode.STRICT, false);
        ServiceClient plain = start(node(1, 1) + " raft.warm-up=false", Least.class, Mail.class)
                .getBean(ServiceClient.class)
                .detached();
        ServiceClient client = (ServiceClient) keys.postProcessAfterInitialization(plain, "client");
        plain.submit(new Note()).then(plain.submit(new Send())).block(LIMIT);
        BooleanSupplier hasUnmatched = keys.watchUnmatchedCommands();
        KeyedRequest starting = new KeyedRequest(keys, null, "POST", () -> null);
        CompletableFuture<Boolean> done = new CompletableFuture<>();

        client.consume(
                        MAILER,
                        delivery -> client.submit(new Note())
                                .then(DurableConsumer.blocking(
                                        () -> client.submit(new Note()).block()))
                                .then(Mono.fromFuture(() ->
                                        client.submit(new Note(), delivery.id()).toFuture()))
                                .then(Mono.fromFuture(() -> ServiceClient.partOf(delivery, client.submit(new Note()))
                                        .toFuture()))
                                .doOnSuccess(none -> done.complete(true)))
                .contextWrite(context -> context.put(KeyedRequest.NAME, starting))
                .subscribe();

        assertThat(done).succeedsWithin(LIMIT);
        assertThat(hasUnmatched.getAsBoolean()).isFalse();
        assertThat(starting.hasRunCommands()).isFalse();
    }

    @Test
    void shutdownAcknowledgesTheRunningEffectAndReleasesTheLease() throws InterruptedException {
        String properties = node(1, 1) + " raft.warm-up=false";
        ConfigurableApplicationContext first = start(properties, Least.class, Mail.class, Worker.class);
        first.getBean(ServiceClient.class).submit(new Send()).block(LIMIT);
        assertThat(first.getBean(Worker.class).begun.await(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();

        first.close();

        ServiceClient restarted = start(properties, Least.class, Mail.class).getBean(ServiceClient.class);
        assertThat(restarted.read(new BuiltIn.GetBacklog("mailer")).block(LIMIT))
                .matches(backlog -> backlog.waiting() == 0 && !backlog.leased());
    }
}
