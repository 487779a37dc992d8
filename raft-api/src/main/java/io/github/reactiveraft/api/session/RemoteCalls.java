package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.GatewayClient.Attachment;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

/**
 * The commands and reads of a {@link GatewayClient}. The first attempt of each takes one subscriber; the streams that
 * pause and try again are built only after a failure. For any thread.
 */
final class RemoteCalls<C, Q, R> {

    // Fields, so that a command does not create them anew.
    private final Supplier<Codec<C>> commandCodec;
    private final Supplier<Codec<Q>> queryCodec;
    private final Supplier<Codec<R>> resultCodec;

    private final Supplier<Attachment<C>> attachment;
    private final ClusterBinding binding;
    private final Retries retries;
    private final Admission admission;

    /** For the calls that are marked by {@link OwnSession}, so that the client's other calls cannot crowd them out. */
    private final Admission ofWorkers;

    private final ClientBudget budget;
    private final PayloadCodec payloads;

    RemoteCalls(
            Codecs<C, Q, R> codecs,
            Supplier<Attachment<C>> attachment,
            ClusterBinding binding,
            Retries retries,
            ClientBounds bounds,
            ClientBudget budget) {
        this.commandCodec = NamedCodec.commands(codecs);
        this.queryCodec = NamedCodec.queries(codecs);
        this.resultCodec = NamedCodec.results(codecs);
        this.attachment = attachment;
        this.binding = binding;
        this.retries = retries;
        this.budget = budget;
        this.payloads = new PayloadCodec(bounds.entryBytes());
        this.admission = new Admission("this client", bounds.maxCount(), bounds.maxBytes());
        this.ofWorkers = new Admission("this client's workers", bounds.maxCount(), bounds.maxBytes());
    }

    Mono<R> submit(C command) {
        Attachment<C> first = attachment.get();
        Mono<R> once = Submission.of((submission, outcome) -> new Command(
                        outcome, admitted(commandCodec, command, admissionOf(outcome)), command, first, submission)
                .start());
        return first.versions().isKnownInForce(command)
                ? once
                : first.versions().before(command, once, () -> {
                    int size = admitted(commandCodec, command, admission).length();
                    return () -> budget.release(admission, size);
                });
    }

    /** Whether the budget that all groups share lets a stream send another command of this size now. */
    boolean hasRoomForStream(int size) {
        return budget.hasRoomForStream(admission, size);
    }

    Mono<R> read(Q query, ReadMode mode) {
        return UserCodeGuard.around(new Mono<R>() {
            @Override
            public void subscribe(CoreSubscriber<? super R> actual) {
                Bytes payload;
                try {
                    payload = admitted(queryCodec, query, admissionOf(actual));
                } catch (RaftException refused) {
                    Operators.error(actual, refused);
                    return;
                }
                new Read(actual, payload, mode).start();
            }
        });
    }

    /** Decodes the answer to a query, or a change. */
    R decode(Bytes value) {
        return payloads.decodeResult(resultCodec, value);
    }

    private Admission admissionOf(CoreSubscriber<?> caller) {
        return OwnSession.isMarked(caller.currentContext()) ? ofWorkers : admission;
    }

    private <T> Bytes admitted(Supplier<Codec<T>> codec, T value, Admission counting) {
        Bytes payload = payloads.encodeRequest(codec, value);
        budget.admit(counting, payload.length());
        return payload;
    }

    /** An admitted request. */
    @SuppressWarnings("serial") // Never serialized.
    private abstract class Call extends ResumingSubscriber<Bytes, R> {

        final Bytes payload;
        private final Admission counting;
        private final long begunAt = retries.now();

        Call(CoreSubscriber<? super R> actual, Bytes payload) {
            super(actual);
            this.payload = payload;
            this.counting = admissionOf(actual);
        }

        abstract Mono<Bytes> firstAttempt();

        final void start() {
            Mono<Bytes> first;
            try {
                first = firstAttempt();
            } catch (RuntimeException | Error failure) {
                first = Mono.error(failure);
            }
            first.subscribe(this);
        }

        final Duration left() {
            return retries.left(begunAt);
        }

        @Override
        void ended() {
            budget.release(counting, payload.length());
        }
    }

    @SuppressWarnings("serial")
    private final class Read extends Call {

        private final ReadMode mode;

        Read(CoreSubscriber<? super R> actual, Bytes payload, ReadMode mode) {
            super(actual, payload);
            this.mode = mode;
        }

        @Override
        Mono<Bytes> firstAttempt() {
            return attachment.get().gateway().read(payload, mode);
        }

        @Override
        Mono<Bytes> resume(Throwable failure) {
            return retries.after(failure, Mono.defer(this::firstAttempt), this::left, Mono.never());
        }

        @Override
        R convert(Bytes answer) {
            return decode(answer);
        }
    }

    /** Its {@link Submission} never cancels it, so its methods are called one after the other. */
    @SuppressWarnings("serial")
    private final class Command extends Call {

        private final C command;
        private final Attachment<C> first;
        private final Submission<R> submission;

        /** Of the first attempt, if that found a session open. */
        private @Nullable Ticket firstTicket;

        Command(CoreSubscriber<R> outcome, Bytes payload, C command, Attachment<C> first, Submission<R> submission) {
            super(outcome, payload);
            this.command = command;
            this.first = first;
            this.submission = submission;
        }

        @Override
        Mono<Bytes> firstAttempt() {
            firstTicket =
                    attachment.get().pin() == first.pin() ? first.session().ticketOf(submission.ticket()) : null;
            return firstTicket == null ? inSession() : send(first, firstTicket);
        }

        /** A command that was definitely not executed may go to the next cluster, if its version is in force there. */
        private Mono<Bytes> inSession() {
            Attachment<C> now = attachment.get();
            Mono<Bytes> sent = now.session().send(submission, ticket -> send(now, ticket), this::left);
            return now.pin() == first.pin() ? sent : now.versions().before(command, sent);
        }

        private Mono<Bytes> send(Attachment<C> to, Ticket ticket) {
            ClusterPin.End end = to.pin().end();
            if (end != null) {
                return Mono.error(new RaftException.Unavailable(end.message()));
            }
            if (!submission.taken()) {
                return Mono.empty();
            }
            Mono<Bytes> result = to.gateway().submit(ticket, payload);
            return binding.isGatewayPinned() || to.pin().id() == null
                    ? result
                    : to.pin().untilEnded(result);
        }

        /** First the session finds out what became of the ticket. A refused command is retried with the same one. */
        @Override
        Mono<Bytes> resume(Throwable failure) {
            Mono<Bytes> outcome = firstTicket == null
                    ? Mono.error(failure)
                    : first.session()
                            .after(
                                    failure,
                                    submission.ticket(),
                                    firstTicket,
                                    ticket -> send(first, ticket),
                                    this::left,
                                    true);
            return outcome.onErrorResume(
                    known -> retries.after(known, Mono.defer(this::inSession), this::left, submission.withdrawal()));
        }

        @Override
        R convert(Bytes result) {
            return payloads.decodeDone(resultCodec, result);
        }
    }
}
