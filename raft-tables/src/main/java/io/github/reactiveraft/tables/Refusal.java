package io.github.reactiveraft.tables;

import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a handler to refuse a request. The command is rolled back, and its caller gets a {@code Refusal} with the
 * same reason:
 *
 * <pre>{@code
 * throw new Refusal(new SeatTaken(key));                       // in the handler
 * refusal.reason(SeatTaken.class).ifPresent(taken -> ...);     // in the caller
 * }</pre>
 */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String type;
    private final String json;

    /** Null in a caller, which gets only the JSON. */
    private final transient @Nullable Record reason;

    /** The reason of a refusal that was created from a plain text, with {@link Refusal#Refusal(String)}. */
    @StoredAs("raft-Message")
    public record Message(String text) {}

    /** The reason if another row has the same fields in a unique index, such as {@code users(email)}. */
    @StoredAs("raft-Duplicate")
    public record Duplicate(String index) {}

    /**
     * The reason if a command would make the state larger than the {@link ServiceBuilder#quota quota}, or if it does
     * not fit into the memory budget of a member. In the second case, the refusal's {@link #json} also has a field
     * {@code remedy}, which says what to do.
     */
    @StoredAs("raft-QuotaExceeded")
    public record QuotaExceeded(long quotaBytes) {}

    /** The idempotency key was used for another command before, so this one was not executed. */
    @StoredAs("raft-KeyReused")
    public record KeyReused() {}

    /**
     * Creates a refusal with a record as its reason.
     *
     * @param reason a record of a type that the service {@link ServiceBuilder#refusal declares}
     */
    public Refusal(Record reason) {
        this(TypeMapper.of(reason.getClass()), reason);
    }

    /** Creates a refusal with a plain text. Its reason is a {@link Message}. */
    public Refusal(String text) {
        this(new Message(text));
    }

    private Refusal(JsonType type, Record reason) {
        this(type.name(), Json.text(type.encode(reason, Scope.LENIENT)), reason);
    }

    private Refusal(String type, String json, @Nullable Record reason) {
        super(null, null, true, false);
        this.type = type;
        this.json = json;
        this.reason = reason;
    }

    /** Recreates a refusal from its {@link #type} and its {@link #json}, as a client does when it receives one. */
    public static Refusal of(String type, String json) {
        return new Refusal(type, json, null);
    }

    /** Returns the reason if it has the given type, which is a record or a sealed interface; otherwise empty. */
    public <T> Optional<T> reason(Class<T> wanted) {
        if (reason != null) {
            return Optional.of(reason).filter(wanted::isInstance).map(wanted::cast);
        }
        return TypeMapper.records(wanted).stream()
                .map(TypeMapper::record)
                .filter(candidate -> candidate.name().equals(type))
                .findFirst()
                .map(found -> wanted.cast(found.decode(Json.utf8(json))));
    }

    /** The stored name of the reason's record, such as {@code SeatTaken}. */
    public String type() {
        return type;
    }

    /** The fields of the reason, as a JSON object. */
    public String json() {
        return json;
    }

    @Override
    public String getMessage() {
        if (reason(KeyReused.class).isPresent()) {
            return "The idempotency key was used for another command. Send a new key";
        }
        return reason(Message.class).map(Message::text).orElseGet(() -> type + " " + json);
    }
}
