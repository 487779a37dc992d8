package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.recipes.Messages.Event;
import io.github.reactiveraft.recipes.Messages.Query;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Permits in the replicated state. A semaphore is just that. A writer takes all permits of a lock, a reader one. A
 * leader latch has one permit, a service many; their holders leave a note.
 */
final class PermitRules {

    private PermitRules() {}

    /**
     * @param owner claims of one session and owner are reentrant; empty for none
     * @param isListed whether {@link ListHolders} and watchers learn of the holder and its note
     */
    record Permits(String name, int capacity, int count, String owner, boolean isListed, Blob note)
            implements ClaimRules.Resource {
        Permits {
            Limits.checkName(name);
            Limits.checkName(owner);
            Limits.check("The number of permits", count, 1, capacity);
            Limits.check("The size of a candidate or an instance in bytes", note.length(), 0, Limits.NOTE_BYTES);
        }

        static Permits of(String name, int capacity, int count, String owner) {
            return new Permits(name, capacity, count, owner, false, Blob.EMPTY);
        }

        static Permits listed(String name, int capacity, Blob note) {
            return new Permits(name, capacity, 1, "", true, note);
        }

        @Override
        public void check(Store store, ClaimRules.Claim claim) {
            int inUse = usage(store).capacity();
            if (inUse != capacity) {
                throw Store.refusal(name + " is in use with " + inUse + " permits, not " + capacity
                        + ": give all clients the same number");
            }
            if (!owner.isEmpty()
                    && ownHold(store, claim)
                                    .map(Holder::count)
                                    .or(() -> ownWish(store, claim))
                                    .orElse(count)
                            < count) {
                throw Store.refusal(
                        "The owner reads under " + name + ", and would wait for itself: release the read lock first");
            }
        }

        @Override
        public long take(Store store, ClaimRules.Claim claim, boolean isFirst) {
            Optional<Holder> own = ownHold(store, claim).filter(holder -> holder.count() >= count);
            Usage usage = usage(store);
            if (own.isEmpty() && !(isFirst && usage.taken() + count <= capacity)) {
                return 0;
            }
            // An owner keeps its token, or an inner hold would fence off the outer one.
            long token = own.map(Holder::token).orElse(store.index());
            store.put(holder(claim, token));
            update(store, usage.taken() + count);
            return token;
        }

        @Override
        public void giveBack(Store store, ClaimRules.Claim claim) {
            store.remove(holder(claim, claim.token()));
            update(store, usage(store).taken() - count);
        }

        @Override
        public int byteCount() {
            return 2 * (name.length() + owner.length()) + note.length();
        }

        private Usage usage(Store store) {
            return store.table(Usage.class).get(Key.of(name)).orElse(new Usage(name, capacity, 0));
        }

        private void update(Store store, long taken) {
            Usage usage = new Usage(name, capacity, taken);
            if (taken == 0) {
                store.remove(usage);
            } else {
                store.put(usage);
            }
            if (isListed) {
                store.emit(new HoldersChanged(name));
            }
        }

        private Optional<Holder> ownHold(Store store, ClaimRules.Claim claim) {
            return owner.isEmpty()
                    ? Optional.empty()
                    : store.table(Holder.class).first(Key.of(name, ownerOf(claim)));
        }

        private Optional<Integer> ownWish(Store store, ClaimRules.Claim claim) {
            return ClaimRules.firstInLine(store, name, ownerOf(claim))
                    .map(waiting -> ((Permits) waiting.resource()).count());
        }

        private Holder holder(ClaimRules.Claim claim, long token) {
            return new Holder(name, claim.session() + "/" + owner, count, claim.id(), token, note);
        }

        @Override
        public String ownerOf(ClaimRules.Claim claim) {
            return owner.isEmpty() ? "" : claim.session() + "/" + owner;
        }
    }

    /** @param taken may exceed the capacity, because reentrant holds count too */
    record Usage(String name, int capacity, long taken) implements Row {
        @Override
        public Key key() {
            return Key.of(name);
        }
    }

    record Holder(String name, String owner, int count, long claim, long token, Blob note) implements Row {
        /** An owner's largest hold comes first. */
        @Override
        public Key key() {
            return new Key(name, owner, (long) Integer.MAX_VALUE - count, claim);
        }

        @Override
        public int valueBytes() {
            return note.length();
        }
    }

    record HoldersChanged(String topic) implements Event {}

    record ListHolders(String name) implements Query<Notes> {
        @Override
        public Notes answer(Store store) {
            return new Notes(store.table(Holder.class).named(Key.of(name)).stream()
                    .sorted(Comparator.comparingLong(Holder::token))
                    .map(Holder::note)
                    .toList());
        }
    }

    /** Of the holders, the oldest first. */
    record Notes(List<Blob> notes) implements RecipeMessage {
        <T> List<T> decode(Codec<T> codec) {
            return notes.stream().map(note -> codec.decode(note.buffer())).toList();
        }
    }
}
