package io.github.reactiveraft.examples.auction;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.CommandContext;
import io.github.reactiveraft.tables.Immutables;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

// snippet: auction
/** Sells each lot to the highest bidder when its time is up. */
public final class Auction {

    public record Lot(String name, Instant end, long price, Optional<String> bidder) {}

    public record State(Map<String, Lot> lots) {}

    public record Open(String lot, Duration length) implements Command<Lot> {
        public Open {
            if (lot.isBlank() || length.isNegative() || length.toDays() > 365) {
                throw new IllegalArgumentException("A lot needs a name, and is open for up to a year");
            }
        }
    }

    public record Bid(String lot, String bidder, long amount) implements Command<Lot> {}

    public record CloseDueLots() implements Command<Void> {}

    public record Get(String lot) implements Query<Optional<Lot>> {}

    public record Closed(Lot lot) {}

    public static final RecordMachine DEFINITION = RecordMachine.of(State.class, new State(Map.of()))
            .command(Open.class, Auction::open)
            .command(Bid.class, Auction::bid)
            .voidCommand(CloseDueLots.class, Auction::closeDueLots)
            .query(Get.class, Auction::get)
            .event(Closed.class)
            .wakeup(Auction::nextEnd, new CloseDueLots())
            .build();

    private Auction() {}

    private static Lot open(Open open, CommandContext<State> context) {
        if (context.state().lots().containsKey(open.lot())) {
            throw new Refusal("That lot is open already");
        }
        return put(new Lot(open.lot(), context.timestamp().plus(open.length()), 0, Optional.empty()), context);
    }

    private static Lot bid(Bid bid, CommandContext<State> context) {
        Lot lot = context.state().lots().get(bid.lot());
        if (lot == null || !context.timestamp().isBefore(lot.end())) {
            throw new Refusal("That lot is not open");
        }
        if (bid.amount() <= lot.price()) {
            throw new Refusal("Bid more than " + lot.price());
        }
        return put(new Lot(lot.name(), lot.end(), bid.amount(), Optional.of(bid.bidder())), context);
    }

    private static Lot put(Lot lot, CommandContext<State> context) {
        context.update(new State(Immutables.with(context.state().lots(), lot.name(), lot)));
        return lot;
    }

    private static void closeDueLots(CloseDueLots close, CommandContext<State> context) {
        for (Lot lot : context.state().lots().values()) {
            if (!context.timestamp().isBefore(lot.end())) {
                context.update(new State(Immutables.without(context.state().lots(), lot.name())));
                context.emit(new Closed(lot));
            }
        }
    }

    private static Optional<Lot> get(Get get, State state) {
        return Optional.ofNullable(state.lots().get(get.lot()));
    }

    private static Optional<Instant> nextEnd(State state) {
        return state.lots().values().stream().map(Lot::end).min(Comparator.naturalOrder());
    }
}
// end
