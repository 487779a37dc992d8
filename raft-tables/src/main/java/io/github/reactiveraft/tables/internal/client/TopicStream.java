package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.session.ReadAhead;
import io.github.reactiveraft.api.session.TopicRange;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;

/**
 * The changes of one topic without gaps or repetitions. It outlasts outages. Each watch begins with all changes, whose
 * numbers prove that none is missing. For a range of a table, it then lets the member leave out those of other keys.
 */
final class TopicStream {

    private final Calls calls;
    private final String topic;
    private final String identity;

    /** The keys that a follower wants; null for events. */
    private final @Nullable KeyRange range;

    /**
     * A change with the position after it.
     *
     * @param isLast whether its transaction has no more changes for this stream; true if the members do not tell
     */
    record Numbered(StreamPosition position, ServiceMessage change, boolean isLast) {}

    TopicStream(Calls calls, String topic, @Nullable KeyRange range) {
        // A position is valid only for the same part of the topic.
        String selection = range == null
                ? ""
                : HexFormat.of().formatHex(range.from()) + " "
                        + range.before().map(HexFormat.of()::formatHex).orElse("all");
        this.range = range;
        this.calls = calls;
        this.topic = topic;
        this.identity = topic + " " + selection + " ";
    }

    Mono<BuiltIn.Head> head() {
        return calls.read(new BuiltIn.GetHead(topic), ReadMode.LINEARIZABLE).retryWhen(calls.whileUnavailable());
    }

    StreamPosition positionAt(BuiltIn.Head head) {
        long stream =
                UUID.nameUUIDFromBytes(Json.utf8(identity + head.history())).getMostSignificantBits();
        return new StreamPosition(stream, head.index() + 1, head.number());
    }

    /** Fails with {@link RaftException.Compacted} or {@link RaftException.ForeignPosition} if it cannot continue. */
    Flux<Numbered> after(StreamPosition start) {
        return Flux.defer(() -> remaining(new Cursor(start, number -> true)));
    }

    /**
     * Like {@link #after}, but keeps the wanted changes for a subscriber that is busy, as far as memory allows.
     *
     * @param mayNarrow whether changes of other keys may be left out after the one with this number
     */
    Flux<Numbered> readAhead(StreamPosition start, Predicate<Numbered> isWanted, LongPredicate mayNarrow) {
        return Flux.defer(() -> ReadAhead.of(
                remaining(new Cursor(start, mayNarrow)).filter(isWanted),
                next -> JsonMessage.bytesOf(next.change()).length));
    }

    private Flux<Numbered> remaining(Cursor cursor) {
        return head().flatMapMany(cursor::watch)
                .onErrorResume(Calls::isTemporary, outage -> Flux.empty())
                .repeatWhen(ends -> ends.concatMap(end -> Mono.delay(Calls.PAUSE, calls.timers), 1));
    }

    /** One subscription. Its watches follow one another. */
    private final class Cursor {

        private volatile StreamPosition last;

        /** A member has said that it has no changes before this index. */
        private volatile long availableFrom = 1;

        private final LongPredicate mayNarrow;

        /** Where the watch of all changes has ended; null while it goes on. */
        private volatile @Nullable WatchPosition narrowAfter;

        Cursor(StreamPosition start, LongPredicate mayNarrow) {
            this.mayNarrow = mayNarrow;
            last = start;
        }

        /** Completes if it must be tried again with a new head. */
        Flux<Numbered> watch(BuiltIn.Head head) {
            StreamPosition newest = positionAt(head);
            if (newest.stream() != last.stream() || newest.number() < last.number() || newest.index() < last.index()) {
                return Flux.error(foreign());
            }
            boolean isBehind = newest.number() > last.number();
            // A quiet topic loses nothing when the members drop the changes of others.
            last = isBehind ? last : newest;
            if (isBehind && head.changedAt() < availableFrom) {
                return Flux.error(missed());
            }
            boolean isLastChance = isBehind && availableFrom > last.index();
            long before = last.number();
            KeyRange keys = head.hasRanges() ? range : null;
            narrowAfter = null;
            return calls.raft
                    .watch(keys == null ? topic : nameOf(KeyRange.ALL), Math.max(last.index(), availableFrom))
                    .onErrorResume(RaftException.Compacted.class, compacted -> {
                        availableFrom = compacted.availableFrom();
                        return isLastChance && last.number() == before ? Flux.error(missed()) : Flux.empty();
                    })
                    .onErrorResume(RaftException.ForeignPosition.class, otherCluster -> {
                        availableFrom = 1;
                        return Flux.empty();
                    })
                    .transform(this::confirmed)
                    .<Numbered>handle((change, sink) -> onChange(change, keys, sink))
                    .takeUntil(next -> narrowAfter != null)
                    .concatWith(Flux.defer(() -> keys == null ? Flux.empty() : narrow(keys)));
        }

        private String nameOf(KeyRange keys) {
            return new TopicRange(topic, keys.from(), keys.before().orElse(new byte[0])).name();
        }

        /** Completes if the member cannot continue, so that the numbers decide what is missing. */
        private Flux<Numbered> narrow(KeyRange keys) {
            WatchPosition start = narrowAfter;
            return start == null
                    ? Flux.empty()
                    : calls.raft
                            .watch(nameOf(keys), start)
                            .onErrorComplete(failure -> failure instanceof RaftException.Compacted
                                    || failure instanceof RaftException.ForeignPosition)
                            .map(change -> passed(
                                    change,
                                    Changes.numberOf(JsonMessage.bytesOf(change.value())),
                                    change.position().isWhole()));
        }

        private Numbered passed(Change<ServiceMessage> change, long number, boolean isLast) {
            last = new StreamPosition(last.stream(), change.index(), number);
            return new Numbered(last, change.value(), isLast);
        }

        /**
         * A watch stays with one cluster, but that may be another one than the head's before it. Its changes can have
         * the expected numbers, so the first one waits for a second head.
         */
        private <T> Flux<T> confirmed(Flux<T> changes) {
            Mono<Void> sameCluster = head().flatMap(
                            head -> positionAt(head).stream() == last.stream() ? Mono.empty() : Mono.error(foreign()));
            return changes.switchOnFirst((first, all) -> first.hasValue() ? sameCluster.thenMany(all) : all);
        }

        private RaftException foreign() {
            return new RaftException.ForeignPosition(
                    "The position " + last + " is not of " + topic + " in this cluster, which may have been restored");
        }

        private void onChange(Change<ServiceMessage> change, @Nullable KeyRange keys, SynchronousSink<Numbered> sink) {
            long number = Changes.numberOf(JsonMessage.bytesOf(change.value()));
            if (number > last.number() + 1) {
                sink.error(missed());
            } else if (number == last.number() + 1) {
                boolean isLast = keys == null || change.position().isWhole();
                if (isLast && keys != null && !keys.isAll() && mayNarrow.test(number)) {
                    narrowAfter = change.position();
                }
                sink.next(passed(change, number, isLast));
            }
        }

        private RaftException missed() {
            return new RaftException.Compacted(
                    "The members no longer have change " + (last.number() + 1) + " of " + topic
                            + ": read the state, and subscribe again without a position",
                    availableFrom);
        }
    }
}
