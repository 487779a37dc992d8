package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.json.Freezer;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.RawJson;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes, writes and reads the states of one release. A snapshot is <code>{"in-force":{"schema":{...}},"state":...}
 * </code>, or <code>{}</code> before the first command. A switch adds its "revision". For any thread.
 */
final class StateCodec<S> implements Codec<StateCodec.State<S>> {

    private static final Logger LOG = LoggerFactory.getLogger(StateCodec.class);
    private static final JsonType SCHEMA = TypeMapper.of(OwnCommand.Upgrade.class);

    private final RecordDefinition<S> definition;
    private final SortedMap<String, String> own;
    private final State<S> initial;
    private final Set<String> replacedFields = ConcurrentHashMap.newKeySet();

    /**
     * All that a replica has.
     *
     * @param value frozen under the schema
     * @param revision 0 until the first command, when the other two are only this release's own; then 1, and one more
     *     for each switch
     */
    record State<S>(RecordSchema schema, S value, long revision) {

        boolean isStarted() {
            return revision > 0;
        }
    }

    /** Throws {@link IllegalArgumentException} if the definition or its initial state cannot be stored. */
    StateCodec(RecordDefinition<S> definition) {
        this.definition = definition;
        Elements elements = definition.describe();
        this.own = elements.toMap();
        elements.setsOfRecords()
                .forEach(element -> LOG.warn(
                        "The RecordMachine of {} has a Set<{}>, whose order is that of the JSON text, so 10 comes before"
                                + " 2. If the order matters, use a SortedSet, in a new field if a cluster has this one",
                        definition.stateClass().getName(),
                        element));
        RecordSchema schema = RecordSchema.of(own, own);
        this.initial = new State<>(schema, freeze(schema, definition.initial(), null), 0);
    }

    State<S> initial() {
        return initial;
    }

    /** The same state with a new value. Throws {@link InvalidValueException}. */
    State<S> next(State<S> state, S value) {
        return new State<>(state.schema(), freeze(state.schema(), value, state.value()), Math.max(1, state.revision()));
    }

    /** The same state with more elements in force. Throws {@link IllegalStateException} if this release lacks some. */
    State<S> upgraded(State<S> state, Map<String, String> elements) {
        Map<String, String> all = new TreeMap<>(state.schema().elements());
        all.putAll(elements);
        RecordSchema schema = RecordSchema.of(all, own);
        // The revision grows only if something is added, because the same switch may be applied twice.
        long revision = state.revision() + (all.equals(state.schema().elements()) ? 0 : 1);
        // The whole state is frozen anew, because its sets must now tell elements apart by the new fields too.
        return new State<>(schema, freeze(schema, state.value(), null), revision);
    }

    private S freeze(RecordSchema schema, Object value, @Nullable S previous) {
        Freezer freezer = new Freezer(schema.stateScope(), this::warnOfReplaced);
        return definition.stateClass().cast(freezer.freeze(definition.stateType(), value, previous));
    }

    private void warnOfReplaced(String field) {
        if (replacedFields.add(field)) {
            LOG.warn(
                    "The record copies or wraps the collection {}, which is immutable and sorted already. Remove that"
                            + " from its constructor or accessor: it makes commands slow, and the order of Map.copyOf"
                            + " and Set.copyOf differs between members",
                    field);
        }
    }

    @Override
    public byte[] encode(State<S> state) {
        if (!state.isStarted()) {
            return Json.utf8("{}");
        }
        return Json.concat(
                Json.utf8("{\"in-force\":"),
                SCHEMA.encode(new OwnCommand.Upgrade(state.schema().elements()), Scope.LENIENT),
                Json.utf8(",\"state\":"),
                definition.stateType().encode(state.value(), state.schema().stateScope()),
                Json.utf8(state.revision() > 1 ? ",\"revision\":" + state.revision() + "}" : "}"));
    }

    @Override
    public State<S> decode(ByteBuffer buffer) {
        byte[] bytes = Codec.bytes().decode(buffer);
        if (Json.text(bytes).equals("{}")) {
            return initial;
        }
        Map<String, byte[]> parts = bytes.length > 0 && bytes[0] == '{' ? RawJson.fields(bytes) : Map.of();
        byte[] inForce = parts.get("in-force");
        byte[] value = parts.get("state");
        if (inForce == null || value == null) {
            throw new IllegalArgumentException("This snapshot was not written by a RecordMachine, but by another kind"
                    + " of state machine: run the one that has written the data");
        }
        RecordSchema schema = RecordSchema.of(((OwnCommand.Upgrade) SCHEMA.decode(inForce)).schema(), own);
        long revision = Long.parseLong(Json.text(parts.getOrDefault("revision", Json.utf8("1"))));
        return new State<>(
                schema, freeze(schema, definition.stateType().decode(value, schema.stateScope()), null), revision);
    }
}
