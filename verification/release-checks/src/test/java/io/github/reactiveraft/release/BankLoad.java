package io.github.reactiveraft.release;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * A client of the {@link Bank} in a process of its own, which uses nothing that release 0.3 lacks. Until its input
 * ends, it pays and works for the mailer. It prints {@code paid ID BALANCE} and {@code mailed ID DELIVERY}, and exits
 * with 0 only if nothing has failed.
 */
public final class BankLoad {

    private BankLoad() {}

    /** The arguments are a name that no other load has, and the seeds. */
    public static void main(String[] arguments) throws IOException {
        PrintWriter out = new PrintWriter(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft =
                Bank.connect(Arrays.copyOfRange(arguments, 1, arguments.length));
        ServiceClient bank = ServiceClient.of(raft);
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicLong count = new AtomicLong();
        Mono<Long> payment = Mono.fromSupplier(count::incrementAndGet)
                .map(number -> new Bank.Pay(arguments[0] + "-" + number, "account-" + number % 3))
                .flatMap(pay -> bank.submit(pay).doOnNext(balance -> out.println("paid " + pay.id() + " " + balance)))
                .delayElement(Duration.ofMillis(250), Schedulers.single());
        Mono<Void> mailer = bank.consume(
                Bank.MAILER,
                mail -> Mono.fromRunnable(
                        () -> out.println("mailed " + mail.event().id() + " " + mail.id())));
        CompletableFuture<Void> load = Flux.range(0, 2)
                .flatMap(each -> payment.repeat(() -> !isOver.get()))
                .then()
                .or(mailer)
                .toFuture();
        System.in.readAllBytes();
        isOver.set(true);
        try {
            load.join();
        } finally {
            raft.close().block();
        }
    }
}
