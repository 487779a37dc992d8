package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.List;
import java.util.Optional;

/** What counts the items of a queue, or removes them without a consumer's acknowledgement. */
final class QueueSizeAndRemovalRules {
    /** For one command, so that a long queue does not stall the node. */
    static final int MOST_CLEARED = 10_000;

    private QueueSizeAndRemovalRules() {}

    /** Answers with 1 if it has removed the item. */
    record Cancel(String queue, long id) implements MessageTypes.SecondVersion<Numeric> {
        @Override
        public Numeric apply(RecipeState store) {
            Optional<Row> item = Optional.<Row>empty()
                    .or(() -> store.table(QueueRules.Item.class).numbered(id))
                    .or(() -> store.table(QueueRules.Delayed.class).numbered(id))
                    .filter(row -> row.key().name().equals(queue));
            item.ifPresent(store::remove);
            return new Numeric(item.isPresent() ? 1 : 0);
        }

        @Override
        public List<String> touched() {
            return List.of(queue);
        }
    }

    /** Answers with the number of items that it has removed. */
    record Clear(String queue) implements MessageTypes.SecondVersion<Numeric> {
        @Override
        public Numeric apply(RecipeState store) {
            // The ready ones first, so that consumers get no more of them.
            int count = removeSome(store, QueueRules.Item.class, MOST_CLEARED);
            return new Numeric((long) count + removeSome(store, QueueRules.Delayed.class, MOST_CLEARED - count));
        }

        private int removeSome(RecipeState store, Class<? extends Row> type, int most) {
            int count = 0;
            for (; count < most; count++) {
                Optional<? extends Row> next = store.table(type).first(RowKey.of(queue));
                if (next.isEmpty()) {
                    break;
                }
                store.remove(next.get());
                store.commit();
            }
            return count;
        }

        @Override
        public List<String> touched() {
            return List.of(queue);
        }
    }

    /** Ends a claim, and moves its item to another queue. Answers as {@link QueueRules.Settle} does. */
    record Move(SessionRules.Id session, long claim, String target) implements MessageTypes.SecondVersion<Numeric> {
        Move {
            Limits.checkName(target);
        }

        @Override
        public Numeric apply(RecipeState store) {
            Optional<QueueRules.Item> taken =
                    QueueRules.find(store, session, claim).map(QueueRules.Taken::item);
            if (taken.isEmpty()) {
                return Numeric.NONE;
            }
            QueueRules.Item item = taken.get();
            if (target.length() > item.queue().length()) {
                QuotaRules.requireSpaceForData(store);
            }
            new QueueRules.Settle(session, claim, true, 0).apply(store);
            QueueRules.enqueue(store, new QueueRules.Item(target, store.now(), item.id(), 0, item.value()));
            return new Numeric(item.id());
        }

        @Override
        public List<String> touched() {
            return List.of(target);
        }
    }

    /** Ends a claim whose handler has not begun. If it has got an item meanwhile, that was no attempt. */
    record Withdraw(SessionRules.Id session, long claim) implements MessageTypes.SecondVersion<Numeric> {
        @Override
        public Numeric apply(RecipeState store) {
            QueueRules.find(store, session, claim)
                    .filter(taken -> !RevocationRules.isEvicted(store, taken.key()))
                    .ifPresent(taken -> store.put(new QueueRules.Taken(taken.session(), claim, untried(taken.item()))));
            return new ClaimRules.Release(session, claim).apply(store);
        }

        private static QueueRules.Item untried(QueueRules.Item item) {
            return new QueueRules.Item(item.queue(), item.due(), item.id(), item.attempts() - 1, item.value());
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    record Count(String queue) implements Query<Counted> {
        @Override
        public Counted answer(RecipeState store) {
            return new Counted(
                    store.table(QueueRules.Item.class).named(RowKey.of(queue)).size(),
                    store.table(QueueRules.Delayed.class)
                            .named(RowKey.of(queue))
                            .size(),
                    QueueRules.taken(store, queue).count());
        }

        @Override
        public List<String> touched() {
            return List.of(queue);
        }
    }

    record Counted(long readyCount, long delayedCount, long takenCount) implements RecipeMessage, QueueSize {}
}
