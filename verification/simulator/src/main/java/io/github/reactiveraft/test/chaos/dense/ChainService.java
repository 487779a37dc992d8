package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import java.time.Duration;

/** A service that keeps the heads of several chains, and uses timers, expiring rows, events and a consumer. */
final class ChainService {
    /** Added to the id of a command for that of the command which its timer sends. */
    static final long BY_TIMER = 1L << 40;

    /** Likewise for the command which a worker sends for its {@link Booked} event. */
    static final long BY_WORKER = 1L << 41;

    static final Table<Integer, Link> HEADS = Table.of("heads", Integer.class, Link.class);
    static final DurableConsumer<Booked> COPIER =
            DurableConsumer.of("copier", Booked.class).orderedBy("account");

    private static final Table<Long, String> NOTES = Table.of("notes", Long.class, String.class);
    private static final int ACCOUNT_COUNT = 16;

    /** What a command does besides extending its chain, or instead of it. */
    enum Extra {
        NOTHING,
        TIMER,
        BOOKING,
        EXPIRING_ROW,
        REFUSAL,
        EXCEPTION,
        INVALID
    }

    /** @param noteLength the length of the row that it writes, if it is not 0 */
    record Extend(int chain, long id, Extra extra, int noteLength) implements Command<Link> {}

    record GetHead(int chain) implements Query<Link> {}

    record Extended(Link link, Extra extra) {}

    record Booked(int account, Link link) {}

    record Declined(Link head) {}

    private ChainService() {}

    static Service of(int shardCount, Duration handlerTimeout) {
        ServiceBuilder service = Service.named(Workload.NAME)
                .table(HEADS, NOTES)
                .event(Extended.class)
                .consumer(COPIER)
                .refusal(Declined.class)
                .handlerTimeout(handlerTimeout)
                .validate(Extend.class, ChainService::validate)
                .command(Extend.class, ChainService::extend)
                .query(GetHead.class, (query, view) -> head(query.chain(), view));
        if (shardCount > 1) {
            service.shards(shardCount)
                    .shardKey(Extend.class, "chain")
                    .shardKey(GetHead.class, "chain")
                    .shardKey(HEADS)
                    .shardLocal(NOTES);
        }
        return service.build();
    }

    private static void validate(Extend command) {
        if (command.extra() == Extra.INVALID) {
            throw new IllegalArgumentException("The command is invalid");
        }
    }

    private static Link head(int chain, View view) {
        return view.get(HEADS, chain).orElse(Link.start(chain));
    }

    private static Link extend(Extend command, Transaction tx) {
        Link head = head(command.chain(), tx);
        Link link = tx.put(HEADS, command.chain(), head.next(command.id()));
        tx.emit(new Extended(link, command.extra()));
        if (command.noteLength() > 0) {
            tx.put(NOTES, 0L, "x".repeat(2 * command.noteLength()));
        }
        Duration soon = Duration.ofMillis(100 * (1 + link.number() % 20));
        switch (command.extra()) {
            case TIMER ->
                tx.schedule(
                        "timer " + link.id(), soon, new Extend(link.chain(), link.id() + BY_TIMER, Extra.NOTHING, 0));
            case BOOKING -> tx.emit(new Booked(accountOf(link), link));
            case EXPIRING_ROW -> tx.put(NOTES, link.id(), "", soon);
            case REFUSAL -> throw new Refusal(new Declined(head));
            case EXCEPTION -> throw new IllegalStateException("The handler has a bug");
            case NOTHING, INVALID -> {}
        }
        return link;
    }

    /** Each account belongs to one chain, and so to one shard. */
    static int accountOf(Link link) {
        return link.chain() * ACCOUNT_COUNT + (int) (link.id() % ACCOUNT_COUNT);
    }
}
