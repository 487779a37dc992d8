package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.test.sim.ClientCall.Question;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Like {@link SimGateway}, for a client of release 0.1 or 0.2: it sends no cluster id and asks for none, so it talks to
 * whichever cluster answers.
 */
final class LegacyClientGateway implements ClientGateway {

    private static final Duration SILENCE = Duration.ofSeconds(3);

    private final SimClientLinks links;
    private final Scheduler world;

    LegacyClientGateway(SimClientLinks links, Scheduler world) {
        this.links = links;
        this.world = world;
    }

    @Override
    public Mono<Long> openSession() {
        return ask("session", Bytes.empty(), ClientGateway::openSession);
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        return ask("submit " + ticket, command, gateway -> gateway.submit(ticket, command));
    }

    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        return query("read", query, gateway -> gateway.read(query, mode));
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return query("versions", Bytes.empty(), ClientGateway::commandVersions);
    }

    @Override
    public Flux<Change<Bytes>> watch() {
        return listen("watch", ClientGateway::watch);
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        return listen("watch from " + fromIndex, gateway -> gateway.watch(fromIndex));
    }

    @Override
    public Flux<Change<Bytes>> watch(WatchPosition position) {
        return listen("watch behind " + position, gateway -> gateway.watch(position));
    }

    @Override
    public Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return listen("watch " + topic + " behind " + position, gateway -> gateway.watch(topic, position));
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return listen("leaders", ClientGateway::leaders);
    }

    private <T> Mono<T> query(String what, Bytes payload, Function<ClientGateway, Mono<T>> asking) {
        return ask(what, payload, asking).onErrorMap(OutcomeUnknown.class, LegacyClientGateway::unanswered);
    }

    private <T> Mono<T> ask(String what, Bytes payload, Function<ClientGateway, Mono<T>> asking) {
        return Mono.defer(() -> {
            NodeId chosen = links.choose();
            return links.call(
                            chosen,
                            new Question<>(what, true, payload.length(), server -> asking.apply(server.clients())))
                    .timeout(SILENCE, Mono.error(() -> new OutcomeUnknown(chosen + " did not answer", null)), world)
                    .doOnError(failure -> links.passOver(chosen, failure));
        });
    }

    private <T> Flux<T> listen(String what, Function<ClientGateway, Flux<T>> source) {
        Flux<T> told = Flux.defer(() -> {
            NodeId chosen = links.choose();
            SimLink there = links.linkTo(chosen);
            ClientSubscription<T> subscription = new ClientSubscription<>(source.compose(links::gateway));
            return links.call(chosen, new Question<>(what, false, subscription::next))
                    .repeat()
                    .doFinally(end -> there.carry(subscription::leave, 0, there.latency()))
                    .doOnError(failure -> links.passOver(chosen, failure));
        });
        return told.onErrorMap(OutcomeUnknown.class, LegacyClientGateway::unanswered);
    }

    private static RaftException unanswered(OutcomeUnknown failure) {
        return new RaftException.Unavailable("No answer: " + failure.getMessage());
    }
}
