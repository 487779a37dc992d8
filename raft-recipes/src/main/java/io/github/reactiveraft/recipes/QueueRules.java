package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Queues in the replicated state. An item is delayed, then ready, then taken by a claim; only an acknowledgement
 * removes it.
 */
final class QueueRules {

    private QueueRules() {}

    /**
     * As a row, an item that is ready.
     *
     * @param id the index of the command that offered it
     * @param attempts how often it was taken
     */
    record Item(String queue, long due, long id, long attempts, EncodedValue value) implements Row {
        @Override
        public RowKey key() {
            return new RowKey(queue, "", due, id);
        }

        @Override
        public int valueBytes() {
            return value.length();
        }

        @Override
        public long number() {
            return id;
        }
    }

    record Delayed(Item item) implements Row {
        @Override
        public RowKey key() {
            return item.key();
        }

        @Override
        public int valueBytes() {
            return item.valueBytes();
        }

        @Override
        public long expiresAt() {
            return item.due();
        }

        @Override
        public void expired(RecipeState store) {
            enqueue(store, item);
        }

        @Override
        public long number() {
            return item.id();
        }
    }

    record Taken(long session, long claim, Item item) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(session, claim);
        }

        @Override
        public int valueBytes() {
            return item.valueBytes();
        }
    }

    record NextItem(String name) implements ClaimRules.Resource {
        NextItem {
            Limits.checkName(name);
        }

        @Override
        public long take(RecipeState store, ClaimRules.Claim claim, boolean isFirst) {
            Optional<Item> next = store.table(Item.class).first(RowKey.of(name));
            if (next.isEmpty() || !isFirst) {
                return 0;
            }
            Item item = next.get();
            store.remove(item);
            store.put(new Taken(
                    claim.session(),
                    claim.id(),
                    new Item(name, item.due(), item.id(), item.attempts() + 1, item.value())));
            return store.index();
        }

        /** The item gets its old place. */
        @Override
        public void giveBack(RecipeState store, ClaimRules.Claim claim) {
            store.table(Taken.class).remove(claim.key()).ifPresent(taken -> store.put(taken.item()));
        }
    }

    /** Answers with the item's id. */
    record Offer(String queue, EncodedValue value, long delay) implements Command<Numeric> {
        Offer {
            Limits.checkName(queue);
            Limits.checkMillis(delay);
        }

        @Override
        public Numeric apply(RecipeState store) {
            QuotaRules.requireSpaceForData(store);
            enqueue(store, new Item(queue, store.now() + delay, store.index(), 0, value));
            return new Numeric(store.index());
        }

        @Override
        public List<String> touched() {
            return List.of(queue);
        }

        @Override
        public int valueBytes() {
            return value.length();
        }

        @Override
        public Growth growth() {
            return Growth.DATA;
        }
    }

    /**
     * Ends a claim. Its item is done, or comes again after the delay. Answers with the item's id; with 0 if it is too
     * late.
     */
    record Settle(SessionRules.Id session, long claim, boolean isDone, long delay) implements Command<Numeric> {
        Settle {
            Limits.checkMillis(delay);
        }

        @Override
        public Numeric apply(RecipeState store) {
            Optional<Taken> taken = find(store, session, claim);
            if (taken.isEmpty()) {
                return Numeric.NONE;
            }
            Item item = taken.get().item();
            store.remove(taken.get());
            new ClaimRules.Release(session, claim).apply(store);
            if (!isDone) {
                enqueue(store, new Item(item.queue(), store.now() + delay, item.id(), item.attempts(), item.value()));
            }
            return new Numeric(item.id());
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    record Fetch(SessionRules.Id session, long claim) implements Query<Fetched> {
        @Override
        public Fetched answer(RecipeState store) {
            return new Fetched(
                    find(store, session, claim).map(Taken::item).stream().toList());
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    /** @param items the claim's item, or none if the claim has ended */
    record Fetched(List<Item> items) implements RecipeMessage {}

    /** The items of a queue that consumers have. Their table is in the order of the sessions, and all of it is read. */
    static Stream<Taken> taken(RecipeState store, String queue) {
        return store.table(Taken.class).all().stream()
                .filter(taken -> taken.item().queue().equals(queue));
    }

    static Optional<Taken> find(RecipeState store, SessionRules.Id session, long claim) {
        return ClaimRules.find(store, session, claim)
                .flatMap(found -> store.table(Taken.class).get(found.key()));
    }

    static void enqueue(RecipeState store, Item item) {
        if (item.due() > store.now()) {
            store.put(new Delayed(item));
        } else {
            store.put(item);
            ClaimRules.handOver(store, item.queue());
        }
    }
}
