package io.github.reactiveraft.test;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.RowSource;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.test.logs.NodeLogs;
import io.github.reactiveraft.test.replicas.HandlerCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handlers of a {@link Service} without a cluster, for unit tests. Requests, rows and results pass through
 * JSON as they do in production. Time passes only when you call {@link #advance}. Not thread-safe.
 *
 * <pre>{@code
 * ServiceTester seats = ServiceTester.of(SERVICE);
 * seats.submit(new Hold("hamlet", 1, "ann"));
 * seats.advance(Duration.ofMinutes(1));
 * assertThat(seats.rows(SEATS)).isEmpty();
 * }</pre>
 *
 * <p>A method throws {@link AssertionError} if a handler keeps state in a field, or modifies a stored value. To find
 * that out, the tester runs handlers more than once.
 */
public final class ServiceTester {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final ServiceMessage TICK = Signature.message(new BuiltIn.Tick());

    private final NodeLogs logs = new NodeLogs(() -> new NodeLogs.Author("", ""));
    private final List<ServiceMessage> events = new ArrayList<>();
    private final List<HandlerException> failures = new ArrayList<>();
    private final HandlerCheck check = new HandlerCheck(
            mistake -> {
                throw mistake;
            },
            this::onFailure);

    private ServiceReplica replica;

    /** What the handler of the current request has thrown. A repetition with the same key runs no handler. */
    private @Nullable HandlerException requestFailure;

    private ServiceTester(Service service, byte @Nullable [] snapshot) {
        replica = logs.quietly(() -> new ServiceReplica(service, snapshot, check));
    }

    /** Creates a tester with empty tables, whose time starts at 2030-01-01T00:00:00Z. */
    public static ServiceTester of(Service service) {
        return of(service, START);
    }

    /**
     * Creates a tester with empty tables, whose time starts at the given instant.
     *
     * @throws IllegalArgumentException if the instant is before 1970
     */
    public static ServiceTester of(Service service, Instant start) {
        if (start.isBefore(Instant.EPOCH)) {
            throw new IllegalArgumentException("The log's time begins in 1970, but the start is " + start);
        }
        ServiceTester tester = new ServiceTester(service, null);
        tester.apply(tester.replica.machine.nextWakeup().orElseThrow().command(), start);
        tester.settle();
        return tester;
    }

    /**
     * Creates a tester with the data and the time of a {@link #snapshot}. If an earlier release of the service wrote
     * the snapshot, the schema is switched and the migrations run, as in {@link #upgrade}.
     *
     * @throws IllegalStateException if the snapshot is damaged, or if the release cannot work with its data
     */
    public static ServiceTester restore(Service service, byte[] snapshot) {
        ServiceTester tester = new ServiceTester(service, snapshot.clone());
        tester.settle();
        return tester;
    }

    /**
     * Validates and executes a command.
     *
     * @return the result; null for {@link Void}
     * @throws Refusal if the handler refuses the command
     * @throws HandlerException if the handler throws anything else, which is its cause
     * @throws RaftException.Rejected if a validator rejects the command, or if the service does not declare it
     * @throws RaftException.NewerVersion if the command needs a schema that is {@link ServiceBuilder#holdUpgrade held}
     */
    public <R> R submit(Command<R> command) {
        return execute(command, null);
    }

    /**
     * Executes a command like {@link #submit(Command)}, with an {@link ServiceClient#submit(Command, String)
     * idempotency key}. If the command has failed before, the {@link HandlerException} has no cause.
     */
    public <R> R submit(Command<R> command, String idempotencyKey) {
        return execute(command, Objects.requireNonNull(idempotencyKey, "idempotencyKey"));
    }

    private <R> R execute(Command<R> command, @Nullable String key) {
        ServiceMessage message = message(command, key);
        replica.machine.validate(message);
        return open(command, apply(message, now()));
    }

    /**
     * Runs the handler of a query, and returns its answer. It throws the same exceptions as {@link #submit(Command)}.
     */
    public <R> R read(Query<R> query) {
        return open(query, logs.quietly(() -> replica.machine.query(message(query, null))));
    }

    /**
     * Lets time pass, so that rows expire and timers fire in their order. As in a cluster, a timer may fire up to 10 ms
     * late, but never after the end of this call.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("Time cannot go back, but the duration is " + duration);
        }
        Instant end = now().plus(duration);
        runWakeupsUpTo(end);
        // One entry expires a limited number of rows, so go on until an entry changes nothing.
        long digest;
        do {
            digest = replica.machine.digest();
            apply(TICK, end);
        } while (digest != replica.machine.digest());
    }

    /** Returns the current simulated time, which is the log time that handlers get from {@link View#now}. */
    public Instant now() {
        return view().now();
    }

    /**
     * Returns a view of the tables and indexes, like the one that a query handler gets. It is valid until the next call
     * to this tester.
     */
    public View view() {
        return replica.machine.scratch();
    }

    /** A copy of all rows of a table or an index, in its order. */
    public <K, V> Map<K, V> rows(RowSource<K, V> source) {
        Map<K, V> rows = new LinkedHashMap<>();
        view().scan(source, Range.all()).forEach(row -> rows.put(row.key(), row.value()));
        return rows;
    }

    /**
     * All events of a type that were emitted so far, in their order.
     *
     * @param type the class of the events, as declared with {@link ServiceBuilder#event}
     * @throws RaftException.Rejected if it is not declared
     */
    public <E> List<E> events(Class<E> type) {
        JsonType json = TypeMapper.of(type);
        String topic = Changes.eventTopic(json.name());
        read(new BuiltIn.GetHead(topic));
        return events.stream()
                .filter(event -> replica.machine.topicOf(event).equals(topic))
                .map(event -> type.cast(Json.<Object>readStart(
                        JsonMessage.bytesOf(event), in -> json.readNamed(Changes.field(in, "value"), Scope.LENIENT))))
                .toList();
    }

    /**
     * Returns the failures of background work so far: of commands that timers ran, and of migrations of single rows. No
     * caller receives these errors; a cluster lists them as failed work. The cause of each is the original exception.
     */
    public List<HandlerException> failures() {
        return List.copyOf(failures);
    }

    /**
     * Returns a snapshot of the state, as a member would store it. Keep it in a file to test later releases with
     * {@link #restore}.
     */
    public byte[] snapshot() {
        return replica.snapshot();
    }

    /** Simulates a restart: takes a snapshot, and continues with a new state machine that is restored from it. */
    public void restart() {
        replica = logs.quietly(() -> new ServiceReplica(replica.release, snapshot(), check));
    }

    /**
     * Simulates an upgrade or a rollback: continues with another release of the service on the same data. The schema is
     * switched and the migrations run, unless the release {@link ServiceBuilder#holdUpgrade holds the upgrade}.
     *
     * @throws IllegalStateException if the release cannot work with the data; the tester then keeps the former one
     */
    public void upgrade(Service release) {
        replica = logs.quietly(() -> new ServiceReplica(release, snapshot(), check));
        settle();
    }

    /** Runs the migrations, and switches the schema until it is that of the release. */
    private void settle() {
        runWakeupsUpTo(now());
        for (Optional<ServiceMessage> next = replica.machine.upgradeCommand();
                next.isPresent();
                next = replica.machine.upgradeCommand()) {
            apply(next.get(), now());
            runWakeupsUpTo(now());
        }
    }

    private void runWakeupsUpTo(Instant end) {
        for (Optional<Wakeup<ServiceMessage>> next = replica.machine.nextWakeup();
                next.isPresent() && !next.get().at().isAfter(end);
                next = replica.machine.nextWakeup()) {
            apply(
                    next.get().command(),
                    next.get().at().isAfter(now()) ? next.get().at() : now());
        }
    }

    private ServiceMessage apply(ServiceMessage command, Instant time) {
        List<ServiceMessage> outputs = logs.quietly(() -> replica.apply(command, time));
        outputs.subList(0, outputs.size() - 1).stream()
                .filter(change -> replica.machine.topicOf(change).startsWith(Changes.eventTopic("")))
                .forEach(events::add);
        return outputs.get(outputs.size() - 1);
    }

    /** An {@link Error} comes wrapped. */
    private void onFailure(String name, RuntimeException thrown) {
        Throwable cause =
                thrown instanceof HandlerException && thrown.getCause() instanceof Error error ? error : thrown;
        HandlerException failure = new HandlerException("The " + name + " has failed with " + cause, cause);
        if (name.startsWith("command ") || name.startsWith("query ")) {
            requestFailure = failure;
        } else {
            failures.add(failure);
        }
    }

    private static ServiceMessage message(Object request, @Nullable String key) {
        try {
            return new KeyedCommand(key, JsonMessage.bytesOf(Signature.message(request))).message();
        } catch (IllegalArgumentException invalid) {
            throw new RaftException.Rejected(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    /** The type is the one that the record names, and its result is null only if that is {@link Void}. */
    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"})
    private <R> R open(Object request, ServiceMessage outcome) {
        try {
            return (R) Outcomes.open(outcome, Signature.of(request.getClass()).result());
        } catch (HandlerException withoutCause) {
            throw Objects.requireNonNullElse(requestFailure, withoutCause);
        } finally {
            requestFailure = null;
        }
    }
}
