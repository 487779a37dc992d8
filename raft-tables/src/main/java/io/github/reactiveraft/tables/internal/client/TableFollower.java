package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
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
import io.github.reactiveraft.tables.internal.protocol.RangeKeys;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;
import tools.jackson.core.JsonParser;

/**
 * The rows of a range, and then their changes. The rows are read in pages, which may be of different moments. So it
 * watches from the first page on, leaves out what a page already had, and is in sync when it has reached the last one.
 */
public final class TableFollower<K, V> {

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
        this.range = RangeKeys.of(range).keys(table.name(), types.keys()::prefix);
        this.stream = new TopicStream(calls, Changes.tableTopic(table.name()), this.range);
    }

    public Flux<Update<K, V>> follow(@Nullable String position) {
        Flux<Update<K, V>> anew = Flux.defer(() -> new Copy().run())
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Calls.PAUSE)
                        .scheduler(calls.timers)
                        .filter(TableFollower::isGap));
        return Optional.ofNullable(position)
                .flatMap(StreamPosition::parse)
                .map(start -> Flux.defer(() -> after(start)).onErrorResume(TableFollower::isGap, gap -> anew))
                .orElse(anew)
                .onErrorMap(InvalidValueException.class, Calls::unreadable);
    }

    private Flux<Update<K, V>> after(StreamPosition start) {
        TransactionEnds ends = new TransactionEnds();
        return stream.after(start)
                .concatMapIterable(
                        next -> ends.ready(update(next, next.position(), range::contains), next.isLast()), 1);
    }

    /** Holds an update back until it is known whether its transaction has another one in the range. */
    private final class TransactionEnds {

        private @Nullable TableUpdate<K, V> held;

        List<Update<K, V>> ready(Optional<TableUpdate<K, V>> update, boolean isLast) {
            List<Update<K, V>> ready = new ArrayList<>(2);
            if (update.isPresent()) {
                if (held != null) {
                    ready.add(held);
                }
                held = update.get();
            }
            if (isLast && held != null) {
                ready.add(held.asEnd());
                held = null;
            }
            return ready;
        }
    }

    private static boolean isGap(Throwable failure) {
        return failure instanceof RaftException.Compacted || failure instanceof RaftException.ForeignPosition;
    }

    /** Decodes the value only if the key is wanted. */
    @SuppressWarnings("unchecked") // The types are those of the table.
    private Optional<TableUpdate<K, V>> update(
            TopicStream.Numbered next, @Nullable StreamPosition position, Predicate<byte[]> isWanted) {
        return Json.readStart(JsonMessage.bytesOf(next.change()), in -> {
            K key = (K) key(in);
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

    private Object key(JsonParser change) {
        return types.keys().json().readNamed(Changes.field(change, "key"), Scope.LENIENT);
    }

    private Update<K, V> marker(Update.Kind kind, @Nullable StreamPosition position) {
        return new TableUpdate<K, V>(types, kind, null, null, false, null).at(position, kind == Update.Kind.SYNCED);
    }

    /** One pass from a reset on. Its changes are looked at only after its last page. */
    private final class Copy {

        private final JsonType pageType =
                TypeMapper.of(BuiltIn.Rows.class, types.keys().json(), types.values());

        /** By the first key of each page, the number of the last change that it has. */
        private final NavigableMap<byte[], Long> readAt = new ConcurrentSkipListMap<>(KeyRange.ORDER);

        /** The numbers of the changes that were buffered before the last page was read. */
        private final NavigableSet<Long> buffered = new TreeSet<>();

        private long newestNumber;

        /** Whether a change was buffered whose transaction has not ended. */
        private boolean isWithinTransaction;

        /** The number of the change after which the copy is complete; negative until the last page was read. */
        private long syncedAfter = -1;

        private volatile @Nullable StreamPosition lastPage;

        Flux<Update<K, V>> run() {
            return page(range.from()).flatMapMany(first -> {
                StreamPosition start = stream.positionAt(first.head());
                // The watch begins at once, because a member keeps its changes only for so long.
                return stream.readAhead(start, this::buffer, this::mayNarrow)
                        .publish(
                                changes -> Flux.concat(
                                        Mono.just(marker(Update.Kind.RESET, null)),
                                        rows(first, start),
                                        Flux.defer(() -> catchUp(changes, start))),
                                1);
            });
        }

        /**
         * Decides whether a change is buffered. Those outside the range must not fill the buffer of a slow subscriber.
         */
        private synchronized boolean buffer(TopicStream.Numbered next) {
            newestNumber = next.position().number();
            boolean isNeeded = newestNumber == syncedAfter
                    || (isWithinTransaction && next.isLast())
                    || range.contains(Json.readStart(
                            JsonMessage.bytesOf(next.change()),
                            in -> types.keys().encode(key(in))));
            isWithinTransaction = !next.isLast() && (isWithinTransaction || isNeeded);
            if (isNeeded && syncedAfter < 0) {
                buffered.add(newestNumber);
            }
            return isNeeded;
        }

        private synchronized boolean mayNarrow(long number) {
            return syncedAfter >= 0
                    && number >= Objects.requireNonNull(lastPage).number();
        }

        private synchronized long chooseSyncedAfter(long first, long last) {
            syncedAfter = newestNumber < last ? last : Objects.requireNonNullElse(buffered.floor(last), first);
            return syncedAfter;
        }

        private Flux<Update<K, V>> catchUp(Flux<TopicStream.Numbered> changes, StreamPosition start) {
            StreamPosition last = Objects.requireNonNull(lastPage);
            long after = chooseSyncedAfter(start.number(), last.number());
            Update<K, V> synced = marker(Update.Kind.SYNCED, last);
            TransactionEnds ends = new TransactionEnds();
            Flux<Update<K, V>> updates = changes.concatMapIterable(
                    next -> {
                        long number = next.position().number();
                        Optional<TableUpdate<K, V>> news = update(
                                next,
                                number > last.number() ? next.position() : null,
                                key -> range.contains(key)
                                        && number
                                                > Objects.requireNonNull(readAt.floorEntry(key))
                                                        .getValue());
                        if (number > last.number()) {
                            return ends.ready(news, next.isLast());
                        }
                        return Stream.<Update<K, V>>concat(
                                        news.stream(), number == after ? Stream.of(synced) : Stream.empty())
                                .toList();
                    },
                    1);
            return after == start.number() ? updates.startWith(List.of(synced)) : updates;
        }

        private Mono<BuiltIn.Rows<K, V>> page(byte[] from) {
            BuiltIn.GetRows query = new BuiltIn.GetRows(
                    table,
                    "[]",
                    Optional.of(from),
                    range.before(),
                    Tuning.of(calls.timers).intOf(Limit.TABLE_PAGE_ROWS));
            return calls.<BuiltIn.Rows<K, V>>read(query, pageType, ReadMode.LINEARIZABLE)
                    .retryWhen(calls.whileUnavailable())
                    .doOnNext(page -> {
                        readAt.put(from, page.head().number());
                        lastPage = stream.positionAt(page.head());
                    });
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
    }
}
