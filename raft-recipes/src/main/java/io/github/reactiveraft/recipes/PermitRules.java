package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.recipes.MessageTypes.Event;
import io.github.reactiveraft.recipes.MessageTypes.Growth;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    record Permits(String name, int capacity, int count, String owner, boolean isListed, EncodedValue note)
            implements ClaimRules.Resource {
        Permits {
            Limits.checkName(name);
            Limits.checkName(owner);
            Limits.check("The number of permits", count, 1, capacity);
            Limits.check("The size of a candidate or an instance in bytes", note.length(), 0, Limits.NOTE_BYTES);
        }

        static Permits of(String name, int capacity, int count, String owner) {
            return new Permits(name, capacity, count, owner, false, EncodedValue.EMPTY);
        }

        static Permits listed(String name, int capacity, EncodedValue note) {
            return new Permits(name, capacity, 1, "", true, note);
        }

        Permits ownedBy(String other) {
            return new Permits(name, capacity, count, other, isListed, note);
        }

        @Override
        public void check(RecipeState store, ClaimRules.Claim claim) {
            Optional<Size> size = size(store, name);
            if (size.isPresent() && count > size.get().permits()) {
                throw RecipeState.refusal(name + " was resized to " + size.get().permits() + " permits, so " + count
                        + " are never free: ask for fewer");
            }
            int inUse = usage(store).capacity();
            if (size.isEmpty() && inUse != capacity) {
                throw RecipeState.refusal(name + " is in use with " + inUse + " permits, not " + capacity
                        + ": give all clients the same number");
            }
            if (!owner.isEmpty()
                    && ownHold(store, claim)
                                    .map(Holder::count)
                                    .or(() -> ownWish(store, claim))
                                    .orElse(count)
                            < count) {
                throw RecipeState.refusal(
                        "The owner reads under " + name + ", and would wait for itself: release the read lock first");
            }
        }

        @Override
        public long take(RecipeState store, ClaimRules.Claim claim, boolean isFirst) {
            Optional<Holder> own = ownHold(store, claim).filter(holder -> holder.count() >= count);
            Usage usage = usage(store);

            if (own.isEmpty() && !(isFirst && usage.taken() + count <= limit(store))) {
                return 0;
            }
            // An owner keeps its token, or an inner hold would fence off the outer one.
            long token = own.map(Holder::token).orElse(store.index());
            store.put(holder(claim, token));
            update(store, usage.taken() + count);
            return token;
        }

        @Override
        public void giveBack(RecipeState store, ClaimRules.Claim claim) {
            store.remove(holder(claim, claim.token()));
            update(store, usage(store).taken() - count);
        }

        @Override
        public int byteCount() {
            return 2 * (name.length() + owner.length()) + note.length();
        }

        int limit(RecipeState store) {
            return size(store, name).map(Size::permits).orElse(capacity);
        }

        private Usage usage(RecipeState store) {
            return store.table(Usage.class).get(RowKey.of(name)).orElse(new Usage(name, capacity, 0));
        }

        private void update(RecipeState store, long taken) {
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

        /** A revoked hold lets nobody in, or its owner could escape the revocation. */
        private Optional<Holder> ownHold(RecipeState store, ClaimRules.Claim claim) {
            String own = ownerOf(claim);
            if (own.isEmpty()) {
                return Optional.empty();
            }
            // No stream, because that would first count all holds of the owner.
            for (Holder holder : store.table(Holder.class).between(RowKey.of(name, own), RowKey.of(name, own + '\0'))) {
                if (!RevocationRules.isEvicted(store, RowKey.of(claim.session(), holder.claim()))) {
                    return Optional.of(holder);
                }
            }
            return Optional.empty();
        }

        private Optional<Integer> ownWish(RecipeState store, ClaimRules.Claim claim) {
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
        public RowKey key() {
            return RowKey.of(name);
        }
    }

    record Holder(String name, String owner, int count, long claim, long token, EncodedValue note) implements Row {
        RowKey claimKey() {
            return RowKey.of(Long.parseLong(owner.substring(0, owner.indexOf('/'))), claim);
        }

        /** Equal for the holds of one registration, in whichever session. */
        Object identity() {
            String own = owner.substring(owner.indexOf('/') + 1);
            return own.isEmpty() ? claimKey() : own;
        }

        /** An owner's largest hold comes first. */
        @Override
        public RowKey key() {
            return new RowKey(name, owner, (long) Integer.MAX_VALUE - count, claim);
        }

        @Override
        public int valueBytes() {
            return note.length();
        }
    }

    /** The permits of a semaphore that was resized. It overrules the number that clients name. */
    record Size(String name, int permits) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(name);
        }
    }

    /** @param permits 0 removes the size */
    record Resize(String name, int permits) implements MessageTypes.SecondVersion<Numeric> {
        Resize {
            Limits.checkName(name);
            Limits.check("The number of permits", permits, 0, Integer.MAX_VALUE);
        }

        @Override
        public Numeric apply(RecipeState store) {
            boolean isResized = size(store, name).isPresent();
            if (permits == 0) {
                if (isResized && store.table(Usage.class).get(RowKey.of(name)).isPresent()) {
                    throw RecipeState.refusal(name + " is in use: reset its size when nobody holds a permit");
                }
                store.table(Size.class).remove(RowKey.of(name));
                return Numeric.NONE;
            }
            if (ClaimRules.waiters(store, name)
                    .anyMatch(claim -> claim.resource() instanceof Permits wish && wish.count() > permits)) {
                throw RecipeState.refusal("A claim waits for more than " + permits + " permits of " + name
                        + ": resize it when that claim is granted or cancelled");
            }
            if (!isResized) {
                QuotaRules.requireSpaceForData(store);
            }
            store.put(new Size(name, permits));
            ClaimRules.handOver(store, name);
            return Numeric.NONE;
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

    private static Optional<Size> size(RecipeState store, String name) {
        return store.table(Size.class).get(RowKey.of(name));
    }

    record HoldersChanged(String topic) implements Event {}

    record ListHolders(String name) implements Query<Notes> {
        @Override
        public Notes answer(RecipeState store) {
            // A lost session lasts a while, and its instance may have registered again meanwhile.
            Set<Object> listed = new HashSet<>();
            return new Notes(store.table(Holder.class).named(RowKey.of(name)).stream()
                    .sorted(Comparator.comparingLong(Holder::token))
                    .filter(holder -> listed.add(holder.identity()))
                    .map(Holder::note)
                    .toList());
        }

        @Override
        public List<String> touched() {
            return List.of(name);
        }
    }

    /** Of the holders, the oldest first. */
    record Notes(List<EncodedValue> notes) implements RecipeMessage {
        <T> List<T> decode(Codec<T> codec) {
            return notes.stream().map(note -> codec.decode(note.buffer())).toList();
        }
    }
}
