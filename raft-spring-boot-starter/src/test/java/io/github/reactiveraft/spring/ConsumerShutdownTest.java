package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

@Timeout(300)
@Tag("slow")
class ConsumerShutdownTest extends ApplicationFixture {

    record Sent() {}

    record Send() implements Command<Void> {}

    private static final DurableConsumer<Sent> MAILER = DurableConsumer.of("mailer", Sent.class);

    static class Mail {

        @Bean
        static Service service() {
            return Service.named("mail")
                    .consumer(MAILER)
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

    @Test
    void shutdownReleasesTheLeaseAfterTheRunningEffectButKeepsItsEvent() throws InterruptedException {
        String properties = node(1, 1) + " raft.warm-up=false";
        ConfigurableApplicationContext first = start(properties, Least.class, Mail.class, Worker.class);
        first.getBean(ServiceClient.class).submit(new Send()).block(LIMIT);
        assertThat(first.getBean(Worker.class).begun.await(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();

        first.close();

        ServiceClient restarted = start(properties, Least.class, Mail.class).getBean(ServiceClient.class);
        assertThat(restarted.read(new BuiltIn.GetBacklog("mailer")).block(LIMIT))
                .matches(backlog -> backlog.waiting() == 1 && !backlog.leased());
    }
}
