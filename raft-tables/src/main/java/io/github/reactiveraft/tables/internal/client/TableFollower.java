package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.RangeSpec;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The rows of a range, and then their changes. The rows are read in pages, which may be of different moments. So it
 * watches from the first page on, leaves out what a page already had, and is in sync when it has reached the last one.
 */
public final class TableFollower<K, V> {

    private static final int PAGE_ROWS = 1_000;

    /** Changes that wait in the client while it reads the pages. */
    private static final int PREFETCH = 256;

    private final Calls calls;
    private final String table;
    private final TableUpdate.Types types;
    private final KeyRange range;
    private final TopicStream stream;

    public TableFollower(Calls calls, Table<K, V> table, Range range) {
        this.calls = calls;
        this.table = table.name();
        this.types =
                new TableUpdate.Types(new KeyType(TypeMapper.of(table.keyType())), TypeMapper.of(table.valueType()));
        this.range = ((RangeSpec) range).keys(types.keys());
        String selection = RangeSpec.cursorOf(this.range.from()) + " "
                + this.range.before().map(RangeSpec::cursorOf).orElse("all");
        this.stream = new TopicStream(calls, Changes.tableTopic(table.name()), selection);
    }

    public Flux<Update<K, V>> follow(@Nullable String position) {
        Flux<Update<K, V>> anew = Flux.defer(() -> new Copy().run())
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Calls.PAUSE)
                        .scheduler(calls.timers)
                        .filter(TableFollower::isGap));
        return Optional.ofNullable(position)
                .flatMap(StreamPosition::parse)
                .map(start -> stream.after(start)
                        .<Update<K, V>>handle((next, sink) ->
                                update(next, next.position(), range::contains).ifPresent(sink::next))
                        .onErrorResume(TableFollower::isGap, gap -> anew))
                .orElse(anew)
                .onErrorMap(InvalidValueException.class, Calls::unreadable);
    }

    private static boolean isGap(Throwable failure) {
        return failure instanceof RaftException.Compacted || failure instanceof RaftException.ForeignPosition;
    }

    /** Decodes the value only if the key is wanted. */
    @SuppressWarnings("unchecked") // The types are those of the table.
    private Optional<Update<K, V>> update(
            TopicStream.Numbered next, @Nullable StreamPosition position, Predicate<byte[]> isWanted) {
        return Json.readStart(JsonMessage.bytesOf(next.change()), in -> {
            K key = (K) types.keys().json().readNamed(Changes.field(in, "key"), Scope.LENIENT);
            if (!isWanted.test(types.keys().encode(key))) {
                return Optional.empty();
            }
            boolean isPut = "value".equals(in.nextName());
            in.nextToken();
            return Optional.of(
                    isPut
                            ? new TableUpdate<>(
                                    types,
                                    Update.Kind.PUT,
                                    key,
                                    (V) types.values().readNamed(in, Scope.LENIENT),
                                    false,
                                    position)
                            : new TableUpdate<>(types, Update.Kind.REMOVE, key, null, in.getBooleanValue(), position));
        });
    }

    private Update<K, V> marker(Update.Kind kind, @Nullable StreamPosition position) {
        return new TableUpdate<>(types, kind, null, null, false, position);
    }

    /** One pass from a reset on. Its changes are looked at only after its last page. */
    private final class Copy {

        private final JsonType pageType =
                TypeMapper.of(BuiltIn.Rows.class, types.keys().json(), types.values());

        /** By the first key of each page, the number of the last change that it has. */
        private final NavigableMap<byte[], Long> readAt = new ConcurrentSkipListMap<>(KeyRange.ORDER);

        Flux<Update<K, V>> run() {
            return page(range.from()).flatMapMany(first -> {
                StreamPosition start = stream.positionAt(first.head());
                // The watch begins at once, because a member keeps its changes only for so long.
                return stream.after(start)
                        .publish(
                                changes -> Flux.concat(
                                        Mono.just(marker(Update.Kind.RESET, null)),
                                        rows(first, start),
                                        Mono.fromSupplier(() -> lastNumber() == start.number()
                                                ? marker(Update.Kind.SYNCED, start)
                                                : null),
                                        changes.concatMapIterable(this::onChange, 1)),
                                PREFETCH);
            });
        }

        private Mono<BuiltIn.Rows<K, V>> page(byte[] from) {
            BuiltIn.GetRows query = new BuiltIn.GetRows(table, "[]", Optional.of(from), range.before(), PAGE_ROWS);
            return calls.<BuiltIn.Rows<K, V>>read(query, pageType, ReadMode.LINEARIZABLE)
                    .retryWhen(calls.whileUnavailable())
                    .doOnNext(page -> readAt.put(from, page.head().number()));
        }

        private Flux<Update<K, V>> rows(BuiltIn.Rows<K, V> first, StreamPosition start) {
            return Mono.just(first)
                    .expand(page -> page.next().map(this::page).orElse(Mono.empty()))
                    .concatMap(
                            page -> stream.positionAt(page.head()).stream() == start.stream()
                                            && page.head().number() >= start.number()
                                    ? Flux.fromIterable(page.rows())
                                    : Flux.error(new RaftException.ForeignPosition("The cluster was restored")),
                            0)
                    .map(row -> new TableUpdate<>(types, Update.Kind.PUT, row.key(), row.value(), false, null));
        }

        private long lastNumber() {
            return readAt.lastEntry().getValue();
        }

        private List<Update<K, V>> onChange(TopicStream.Numbered next) {
            long number = next.position().number();
            List<Update<K, V>> updates = new ArrayList<>(2);
            update(
                            next,
                            number > lastNumber() ? next.position() : null,
                            key -> range.contains(key)
                                    && number
                                            > Objects.requireNonNull(readAt.floorEntry(key))
                                                    .getValue())
                    .ifPresent(updates::add);
            if (number == lastNumber()) {
                updates.add(marker(Update.Kind.SYNCED, next.position()));
            }
            return updates;
        }
    }
}
