package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The customers of one group, each with a secret as the key and the value of a row. They come and go. */
final class Customers {
    static final String KIND = "customers";
    static final Pattern SECRET = Pattern.compile("secret-g\\d+-\\d+-end");

    private static final Table<String, String> ROWS = Table.of("rows", String.class, String.class);

    static final Service SERVICE = Service.named(KIND)
            .table(ROWS)
            .voidCommand(Register.class, (register, tx) -> tx.put(ROWS, register.secret(), register.secret()))
            .voidCommand(Forget.class, (forget, tx) -> tx.remove(ROWS, forget.secret()))
            .build();

    private static final int CLIENT_COUNT = 3;
    private static final int LONGEST_STAY_MILLIS = 400;

    record Register(String secret) implements Command<Void> {}

    record Forget(String secret) implements Command<Void> {}

    final String group;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final ServiceClient client;
    private final Disposable.Swap load = Disposables.swap();
    private final Set<String> sent = new TreeSet<>();
    private final Set<String> removed = new TreeSet<>();

    Customers(String group, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, Simulation simulation) {
        this.group = group;
        this.simulation = simulation;
        this.random = simulation.random("customers of " + group);
        this.client = ServiceClient.of(client, simulation.scheduler());
    }

    void start() {
        load.update(Flux.range(0, CLIENT_COUNT)
                .flatMap(number -> Mono.defer(this::visit).repeat())
                .subscribe(none -> {}, simulation::fail));
    }

    private Mono<Void> visit() {
        String secret = "secret-" + group + "-" + sent.size() + "-end";
        sent.add(secret);
        Mono<Long> stay = Mono.delay(Duration.ofMillis(random.nextLong(LONGEST_STAY_MILLIS)), simulation.scheduler());
        return client.submit(new Register(secret))
                .then(stay)
                .then(client.submit(new Forget(secret)))
                .doOnSuccess(none -> removed.add(secret))
                .onErrorResume(RaftException.class, failure -> stay.then());
    }

    void stop() {
        load.dispose();
    }

    /** The deletion of the group was acknowledged. */
    void onDeleted() {
        removed.addAll(sent);
    }

    /** A live view of the secrets whose removal was acknowledged. */
    Set<String> removed() {
        return removed;
    }
}
