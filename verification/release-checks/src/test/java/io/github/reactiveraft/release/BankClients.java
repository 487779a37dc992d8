package io.github.reactiveraft.release;

import static io.github.reactiveraft.release.NodeProcesses.COUNT;
import static io.github.reactiveraft.release.NodeProcesses.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** The clients of a {@link Bank}, in this process and in others. It knows what they were told. */
final class BankClients implements AutoCloseable {

    private final Path directory;
    private final String[] seeds;
    private final Supplier<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> connect;
    private final List<ChildProcess> loads = new ArrayList<>();
    private final AtomicLong paymentCount = new AtomicLong();

    /** The acknowledged balance after each payment. */
    private final Map<String, Long> paid = new ConcurrentHashMap<>();

    /** The payment and the id of each delivery. */
    private final Set<Map.Entry<String, String>> mailed = ConcurrentHashMap.newKeySet();

    private RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft;
    private ServiceClient bank;

    BankClients(Path directory, String... seeds) {
        this(directory, () -> Bank.connect(seeds), seeds);
    }

    /** @param connect makes the client in this process; those in others use the seeds */
    BankClients(
            Path directory,
            Supplier<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> connect,
            String... seeds) {
        this.directory = directory;
        this.seeds = seeds.clone();
        this.connect = connect;
        raft = connect.get();
        bank = ServiceClient.of(raft);
    }

    /** A restored or recovered cluster does not know the former sessions. */
    void reconnect() {
        raft.close().block(SOON);
        raft = connect.get();
        bank = ServiceClient.of(raft);
    }

    RaftAdmin admin() {
        return raft.admin();
    }

    /** Pays from this process, and returns the amount that the handler has added. */
    long pay() {
        return value(payment());
    }

    /** Like {@link #pay}, once for each subscription. */
    Mono<Long> payment() {
        return Mono.fromSupplier(() -> "test-" + paymentCount.getAndIncrement())
                .flatMap(id -> bank.submit(new Bank.Pay(id, id)).doOnNext(balance -> paid.put(id, balance)));
    }

    void startLoad(String name, String classPath) {
        List<String> arguments =
                new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath));
        arguments.addAll(List.of(BankLoad.class.getName(), name));
        arguments.addAll(List.of(seeds));
        ChildProcess load = ChildProcess.start(directory.resolve(name), ChildProcess.java("128m", arguments));
        loads.add(load);
        load.awaitLine("paid");
    }

    /** Ends the loads, in which nothing may have failed. */
    void finishLoads() throws IOException {
        for (ChildProcess load : loads) {
            load.input().close();
            assertThat(load.exitCode()).as("%s", load.errLines()).isZero();
            for (String line : load.outLines()) {
                String[] words = line.split(" ", -1);
                if (words[0].equals("paid")) {
                    paid.put(words[1], Long.parseLong(words[2]));
                } else if (words[0].equals("mailed")) {
                    mailed.add(Map.entry(words[1], words[2]));
                }
            }
        }
    }

    BuiltIn.Status status() {
        return value(bank.read(new BuiltIn.GetStatus()));
    }

    /** Waits until handlers may change, and returns from which index on. */
    long awaitSwitch() {
        return await(
                        bank.read(new BuiltIn.GetStatus()),
                        status -> status.handlersMayChangeFrom().isPresent())
                .handlersMayChangeFrom()
                .orElseThrow();
    }

    void awaitCommandVersion(int version) {
        await(admin().commandVersions(), versions -> versions.inForce() == version);
    }

    /** The first event that waits for the auditor. It stays there. */
    Delivery<Bank.Paid> firstAudit() {
        Sinks.One<Delivery<Bank.Paid>> first = Sinks.one();
        Mono<Void> worker = bank.consume(Bank.AUDITOR, delivery -> {
            first.emitValue(delivery, Sinks.EmitFailureHandler.FAIL_FAST);
            return Mono.never();
        });
        return value(first.asMono().or(worker.then(Mono.empty())));
    }

    /** Every member in turn leads, and has exactly what was acknowledged. */
    void assertNothingIsLostDoubledOrChanged() {
        await(bank.read(new BuiltIn.GetStatus()), status -> status.timers() == 0);
        for (int node = 0; node < COUNT; node++) {
            value(admin().transferLeadership(NodeId.of("n" + node)));
            Bank.Books books = value(bank.read(new Bank.GetBooks()));
            Map<String, Long> balanceAfter = new HashMap<>();
            Map<String, Long> sums = new HashMap<>();
            books.payments().forEach((id, payment) -> {
                balanceAfter.put(id, payment.balance());
                sums.merge(payment.account(), payment.amount(), Long::sum);
            });
            assertThat(balanceAfter).as("payments on n%d", node).isEqualTo(paid);
            assertThat(books.balances()).as("balances on n%d", node).isEqualTo(sums);
            assertThat(books.payments().values()).allMatch(payment -> payment.settledCount() == 1);
            assertThat(books.indexed()).hasSameSizeAs(paid.keySet());
            assertThat(Set.copyOf(books.indexed())).isEqualTo(paid.keySet());
            assertThat(books.holdCount()).isZero();
        }
        assertThat(status().consumers()).containsEntry("auditor", (long) paid.size());
    }

    /** Works off what waits for the mailer. An event may come again, but only with the same id. */
    void assertEachPaymentIsMailedUnderOneId() {
        Mono<Void> worker = bank.consume(
                Bank.MAILER,
                mail -> Mono.fromRunnable(
                        () -> mailed.add(Map.entry(mail.event().id(), mail.id()))));
        value(until(bank.read(new BuiltIn.GetBacklog("mailer")), backlog -> backlog.waiting() == 0)
                .or(worker.then(Mono.empty())));
        assertThat(mailed.stream().map(Map.Entry::getKey).collect(Collectors.toSet()))
                .isEqualTo(paid.keySet());
        assertThat(mailed).hasSameSizeAs(paid.keySet());
        assertThat(mailed.stream().map(Map.Entry::getValue)).doesNotHaveDuplicates();
    }

    static <T> T value(Mono<T> call) {
        return Objects.requireNonNull(call.block(SOON));
    }

    private static <T> T await(Mono<T> question, Predicate<T> condition) {
        return value(until(question, condition));
    }

    private static <T> Mono<T> until(Mono<T> question, Predicate<T> condition) {
        return question.filter(condition)
                .repeatWhenEmpty(empties -> empties.delayElements(Duration.ofMillis(100), Schedulers.single()));
    }

    @Override
    public void close() {
        loads.forEach(ChildProcess::close);
        raft.close().block(SOON);
    }
}
