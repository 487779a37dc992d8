package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists the names that have rows. */
final class NameListingRules {
    private static final int PAGE_COUNT = 200;

    /** The tables whose rows are the entries of a name. */
    private static final List<Class<? extends Row>> ENTRIES = List.of(
            MapRules.Stored.class,
            CounterRules.Count.class,
            LegacyRateLimitRules.Debt.class,
            TokenBucketRules.Bucket.class,
            QueueRules.Item.class,
            QueueRules.Delayed.class,
            PermitRules.Holder.class);

    private static final List<Class<? extends Row>> OTHERS =
            List.of(ClaimRules.Waiter.class, PermitRules.Size.class, EphemeralKeyRules.Binding.class);

    private NameListingRules() {}

    /** @param prefix begins with a kind */
    record ListNames(String prefix, String from) implements Query<Names> {
        @Override
        public Names answer(RecipeState store) {
            NavigableMap<String, Table.Tally> taken = new TreeMap<>();
            for (QueueRules.Taken row : store.table(QueueRules.Taken.class).all()) {
                String queue = row.item().queue();
                taken.put(queue, taken.getOrDefault(queue, Table.Tally.NONE).plus(1, Table.bytes(row.key(), row)));
            }
            List<Named> names = new ArrayList<>();
            Optional<String> next = first(store, taken, from.compareTo(prefix) < 0 ? prefix : from);
            while (next.isPresent() && names.size() < PAGE_COUNT) {
                String name = next.get();
                names.add(describe(store, name, taken.getOrDefault(name, Table.Tally.NONE)));
                next = first(store, taken, name + '\0');
            }
            return new Names(List.copyOf(names), next.orElse(""));
        }

        private Optional<String> first(RecipeState store, NavigableMap<String, ?> taken, String least) {
            return Stream.concat(
                            Stream.concat(ENTRIES.stream(), OTHERS.stream())
                                    .flatMap(type -> store.table(type).firstName(least).stream()),
                            Stream.ofNullable(taken.ceilingKey(least)))
                    .min(Comparator.naturalOrder())
                    .filter(name -> name.startsWith(prefix));
        }

        @Override
        public List<String> touched() {
            return List.of(prefix);
        }
    }

    /** @param next where the next page begins; empty if there is none */
    record Names(List<Named> names, String next) implements RecipeMessage {}

    record Named(String stored, long entryCount, long byteCount) implements NameInfo {
        @Override
        public RecipeName name() {
            return RecipeName.split(stored).orElseThrow();
        }
    }

    private static Named describe(RecipeState store, String name, Table.Tally taken) {
        Table.Tally sum = taken;
        for (Class<? extends Row> type : ENTRIES) {
            Table.Tally tally = store.table(type).tally(name);
            sum = sum.plus(tally.rowCount(), tally.byteCount());
        }
        for (Class<? extends Row> type : OTHERS) {
            sum = sum.plus(0, store.table(type).tally(name).byteCount());
        }
        return new Named(name, sum.rowCount(), sum.byteCount());
    }
}
