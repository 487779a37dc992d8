package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.List;

/** Counters in the replicated state; id ranges are counters too. A counter at 0 takes no room. */
final class CounterRules {

    private CounterRules() {}

    record Count(String name, long value) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(name);
        }
    }

    /** Answers with the new value. */
    record Add(String name, long delta) implements Command<Numeric> {
        Add {
            Limits.checkName(name);
        }

        @Override
        public Numeric apply(RecipeState store) {
            long old = valueOf(store, name);
            if (delta > 0 ? old > Long.MAX_VALUE - delta : old < Long.MIN_VALUE - delta) {
                throw RecipeState.refusal(name + " is " + old + ": adding " + delta + " would overflow");
            }
            if (old == 0) {
                QuotaRules.requireSpaceForData(store);
            }
            Count count = new Count(name, old + delta);
            if (count.value() == 0) {
                store.remove(count);
            } else {
                store.put(count);
            }
            return new Numeric(count.value());
        }

        @Override
        public List<String> touched() {
            return List.of(name);
        }

        @Override
        public Growth growth() {
            return Growth.COUNT;
        }
    }

    record Get(String name) implements Query<Numeric> {
        @Override
        public Numeric answer(RecipeState store) {
            return new Numeric(valueOf(store, name));
        }

        @Override
        public List<String> touched() {
            return List.of(name);
        }
    }

    private static long valueOf(RecipeState store, String name) {
        return store.table(Count.class).get(RowKey.of(name)).map(Count::value).orElse(0L);
    }
}
