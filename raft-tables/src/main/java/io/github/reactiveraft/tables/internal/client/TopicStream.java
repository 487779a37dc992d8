package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.session.ReadAhead;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import java.util.UUID;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;

/** The changes of one topic without gaps or repetitions, which their numbers prove. It outlasts outages. */
final class TopicStream {

    private final Calls calls;
    private final String topic;
    private final String identity;

    /** A change with the position after it. */
    record Numbered(StreamPosition position, ServiceMessage change) {}

    /** @param selection tells apart subscribers that keep different parts of the topic */
    TopicStream(Calls calls, String topic, String selection) {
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
        return Flux.defer(() -> remaining(new Cursor(start)));
    }

    /** Like {@link #after}, but keeps the wanted changes for a subscriber that is busy, as far as memory allows. */
    Flux<Numbered> readAhead(StreamPosition start, Predicate<Numbered> isWanted) {
        return Flux.defer(() -> ReadAhead.of(
                remaining(new Cursor(start)).filter(isWanted), next -> JsonMessage.bytesOf(next.change()).length));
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

        Cursor(StreamPosition start) {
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
            return calls.raft
                    .watch(topic, Math.max(last.index(), availableFrom))
                    .onErrorResume(RaftException.Compacted.class, compacted -> {
                        availableFrom = compacted.availableFrom();
                        return isLastChance && last.number() == before ? Flux.error(missed()) : Flux.empty();
                    })
                    .onErrorResume(RaftException.ForeignPosition.class, otherCluster -> {
                        availableFrom = 1;
                        return Flux.empty();
                    })
                    .transform(this::confirmed)
                    .handle(this::onChange);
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

        private void onChange(Change<ServiceMessage> change, SynchronousSink<Numbered> sink) {
            long number = Changes.numberOf(JsonMessage.bytesOf(change.value()));
            if (number > last.number() + 1) {
                sink.error(missed());
            } else if (number == last.number() + 1) {
                last = new StreamPosition(last.stream(), change.index(), number);
                sink.next(new Numbered(last, change.value()));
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
