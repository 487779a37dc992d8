package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Page;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The examples of the manual's page on tables. */
final class Library {

    // snippet: tables
    record CopyId(String isbn, int number) {}

    record Loan(String reader, LocalDate due, Optional<String> receipt) {}

    static final Table<CopyId, Loan> LOANS = Table.of("loans", CopyId.class, Loan.class);
    static final Index<CopyId, Loan> BY_READER = LOANS.index("reader", "due");
    static final Index<CopyId, Loan> BY_RECEIPT = LOANS.uniqueIndex("receipt");
    // end

    // snippet: paging
    record LoansOf(String reader, Optional<String> cursor) implements Query<Page<CopyId, Loan>> {}

    static Page<CopyId, Loan> loansOf(LoansOf query, View view) {
        return view.page(BY_READER, Range.prefix(query.reader()).after(query.cursor()), 20);
    }
    // end

    // snippet: handlers
    record Lend(CopyId copy, String reader) implements Command<Loan> {}

    record Return(CopyId copy) implements Command<Boolean> {}

    record Remind(CopyId copy) implements Command<Void> {}

    record AlreadyLent(LocalDate until) {}

    record Overdue(CopyId copy, String reader) {}

    static Loan lend(Lend lend, Transaction tx) {
        tx.get(LOANS, lend.copy()).ifPresent(loan -> {
            throw new Refusal(new AlreadyLent(loan.due()));
        });
        tx.schedule(timer(lend.copy()), Duration.ofDays(28), new Remind(lend.copy()));
        LocalDate due = LocalDate.ofInstant(tx.now(), ZoneOffset.UTC).plusDays(28);
        return tx.put(LOANS, lend.copy(), new Loan(lend.reader(), due, Optional.empty()));
    }

    static boolean giveBack(Return command, Transaction tx) {
        tx.cancel(timer(command.copy()));
        return tx.remove(LOANS, command.copy());
    }

    static void remind(Remind remind, Transaction tx) {
        tx.get(LOANS, remind.copy()).ifPresent(loan -> tx.emit(new Overdue(remind.copy(), loan.reader())));
    }

    static String timer(CopyId copy) {
        return "remind/" + copy.isbn() + "/" + copy.number();
    }
    // end

    // snippet: service
    static final DurableConsumer<Overdue> MAILER =
            DurableConsumer.of("mailer", Overdue.class).orderedBy("reader");

    static final Service SERVICE = Service.named("library")
            .table(LOANS, BY_READER, BY_RECEIPT)
            .refusal(AlreadyLent.class)
            .event(Overdue.class)
            .consumer(MAILER)
            .command(Lend.class, Library::lend)
            .command(Return.class, Library::giveBack)
            .voidCommand(Remind.class, Library::remind)
            .query(LoansOf.class, Library::loansOf)
            .validate(Lend.class, lend -> {
                if (lend.reader().isBlank()) {
                    throw new IllegalArgumentException("The reader is blank");
                }
            })
            .build();
    // end

    private Library() {}

    static Mono<ServiceClient> connect() {
        // snippet: connect
        Mono<ServiceClient> library = RSocketRaftClient.of(ServiceMessage.codecs(), "library")
                .seeds("10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.3:7001")
                .connect()
                .map(ServiceClient::of);
        // end
        return library;
    }

    static Mono<String> lendOrExplain(ServiceClient library, CopyId copy) {
        // snippet: refusal
        Mono<String> answer = library.submit(new Lend(copy, "ann"))
                .map(loan -> "Yours until " + loan.due())
                .onErrorResume(
                        Refusal.class,
                        refusal -> refusal.reason(AlreadyLent.class)
                                .map(lent -> Mono.just("Lent until " + lent.until()))
                                .orElse(Mono.error(refusal)));
        // end
        return answer;
    }

    static Flux<Integer> lentCopies(ServiceClient library, String isbn) {
        // snippet: follow
        Flux<Integer> lentCount = Flux.defer(() -> {
            Map<CopyId, Loan> copy = new HashMap<>();
            return library.follow(LOANS, Range.prefix(isbn))
                    .doOnNext(update -> update.applyTo(copy))
                    .filter(update -> update.position().isPresent()) // only while the copy is complete
                    .map(update -> copy.size());
        });
        // end
        return lentCount;
    }

    static Disposable mail(ServiceClient library, BiFunction<String, String, Mono<Void>> send) {
        // snippet: consume
        Disposable worker = library.consume(
                        MAILER, 64, delivery -> send.apply(delivery.event().reader(), delivery.id()))
                .subscribe();
        // end
        return worker;
    }

    static void shutDown(ServiceClient library, RaftClient<?, ?, ?> node) {
        // snippet: stop
        library.stopWorkers(Duration.ofSeconds(20)).then(node.close()).block();
        // end
    }

    static Mono<Void> mailBlocking(ServiceClient library, Function<Overdue, Boolean> sendAndWait) {
        // snippet: blocking
        Mono<Void> working = library.consume(
                MAILER, 64, delivery -> DurableConsumer.blocking(() -> sendAndWait.apply(delivery.event())));
        // end
        return working;
    }
}
