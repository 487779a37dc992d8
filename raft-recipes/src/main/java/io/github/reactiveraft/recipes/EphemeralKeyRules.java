package io.github.reactiveraft.recipes;

import java.util.Collection;
import java.util.Optional;

/**
 * Keys that end with a session. Such a key is an ordinary row of its map, with ordinary events, so that clients that
 * know only command version 1 can read and watch it. Two more rows link it with its session, until it is written again
 * or removed.
 */
final class EphemeralKeyRules {

    private EphemeralKeyRules() {}

    /** Finds the session of a key. */
    record Binding(String map, String text, long session) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(map, text);
        }

        Owned reverse() {
            return new Owned(session, map, text);
        }

        long byteCount() {
            return Table.bytes(key(), this) + Table.bytes(reverse().key(), reverse());
        }
    }

    /** Finds the keys of a session. */
    record Owned(long session, String map, String text) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(session + "/" + map, text);
        }
    }

    static Optional<Binding> bindingOf(RecipeState store, RowKey key) {
        return store.table(Binding.class).get(key);
    }

    static void bind(RecipeState store, Binding binding) {
        store.put(binding);
        store.put(binding.reverse());
    }

    static void unbind(RecipeState store, RowKey key) {
        store.table(Binding.class).remove(key).ifPresent(binding -> store.remove(binding.reverse()));
    }

    static Collection<Owned> keysOf(RecipeState store, long session) {
        // '0' is the character after the slash.
        return store.table(Owned.class).between(RowKey.of(session + "/"), RowKey.of(session + "0"));
    }

    /** The session has ended. */
    static void removeAll(RecipeState store, long session) {
        for (Owned owned : keysOf(store, session)) {
            MapRules.remove(store, owned.map(), owned.text(), true);
        }
    }
}
