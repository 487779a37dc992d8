package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.load.Application;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A {@link ChainMachine} in each group, with commands, streams of commands, both kinds of reads, and watches. */
final class MachineWorkload implements Workload {
    private static final int STREAM_LENGTH = 12;

    private final Callers callers;
    private final Ledger ledger;
    private final boolean blocks;

    MachineWorkload(Callers callers, int groupCount) {
        this.callers = callers;
        this.ledger = new Ledger(groupCount);
        this.blocks = callers.oneIn(3);
    }

    @Override
    public int groupCount() {
        return ledger.chainCount();
    }

    @Override
    public StateMachine<?, ?, ?> machine(@Nullable GroupId group) {
        int chain = group == null ? 0 : groups().groupNames().indexOf(group.name());
        return blocks
                ? new ChainMachine.Blocking(chain, ledger::onApplied)
                : new ChainMachine(chain, ledger::onApplied);
    }

    @Override
    public Application connect(HostClient client) {
        List<String> names = groups().groupNames();
        List<Caller> all = IntStream.range(0, names.size())
                .mapToObj(
                        chain -> new Caller(chain, client.group(names.get(chain), new ChainMachine(chain, none -> {}))))
                .toList();
        return new Application() {
            @Override
            public Mono<?> operate() {
                return all.get(callers.random().nextInt(all.size())).operate();
            }

            @Override
            public Mono<?> probe() {
                return Flux.fromIterable(all)
                        .concatMap(caller -> caller.submit().flatMap(done -> caller.read()))
                        .skip(all.size() - 1L)
                        .next();
            }

            @Override
            public Mono<Void> background() {
                return callers.forEver(all.get(callers.random().nextInt(all.size()))::watch);
            }
        };
    }

    @Override
    public Optional<String> unfinished() {
        return Optional.empty();
    }

    @Override
    public int judgedCount() {
        return ledger.judgedCount();
    }

    /** The client of one group in one process. */
    private final class Caller {
        private final int chain;
        private final RaftClient<ChainMachine.Extend, String, Link> client;
        private final ReadToken token = ReadToken.start();
        private long readLocally;
        private @Nullable Change<Link> watched;

        Caller(int chain, RaftClient<ChainMachine.Extend, String, Link> client) {
            this.chain = chain;
            this.client = client;
        }

        Mono<?> operate() {
            int kind = callers.random().nextInt(100);
            if (kind < 2) {
                return kind == 0 ? submitInvalid() : submitStream();
            }
            return kind < 20 ? read() : kind < 26 ? readLocally() : submit();
        }

        Mono<Link> submit() {
            long id = ledger.newId();
            long length = ledger.length(chain);
            return callers.impatiently(client.submit(new ChainMachine.Extend(id, callers.paddingLength())))
                    .doOnNext(link -> ledger.onResult(id, link, length))
                    .doOnError(Callers::isDefinite, refusal -> ledger.onNotDone(id, refusal))
                    .onErrorComplete(Callers::mayHappen);
        }

        /** The ledger finds it if it is executed, because it does not know the id. */
        private Mono<Link> submitInvalid() {
            return client.submit(new ChainMachine.Extend(-1, 0)).onErrorComplete(RaftException.class);
        }

        /** Its results come in the order of its commands. */
        private Mono<?> submitStream() {
            long length = ledger.length(chain);
            List<Long> ids = Stream.generate(ledger::newId).limit(STREAM_LENGTH).toList();
            return client.submitAll(Flux.fromIterable(ids).map(id -> new ChainMachine.Extend(id, 0)))
                    .index()
                    .doOnNext(result -> ledger.onResult(ids.get(result.getT1().intValue()), result.getT2(), length))
                    .onErrorComplete(Callers::mayHappen)
                    .then();
        }

        Mono<Link> read() {
            long length = ledger.length(chain);
            return callers.impatiently(client.read(""))
                    .doOnNext(link -> ledger.onSeen("A linearizable read shows", link, length))
                    .onErrorComplete(Callers::mayHappen);
        }

        private Mono<Link> readLocally() {
            long before = readLocally;
            return client.read("", ReadMode.local(token))
                    .doOnNext(link -> {
                        ledger.onSeen("A read with a token shows", link, before);
                        readLocally = Math.max(readLocally, link.number());
                    })
                    .onErrorComplete(Callers::mayHappen);
        }

        /** It goes on where the last one has ended, unless the changes from there are gone. */
        Flux<?> watch() {
            return (watched == null ? client.watch() : client.watch(watched.position()))
                    .doOnNext(this::onChange)
                    .doOnError(RaftException.Compacted.class, gone -> watched = null);
        }

        private void onChange(Change<Link> change) {
            Change<Link> before = watched;
            ledger.onSeen("A watch shows", change.value(), 1);
            Finding.requireSafety(
                    before == null || change.value().number() == before.value().number() + 1,
                    () -> "A watch shows " + change + " after " + before);
            watched = change;
        }
    }
}
