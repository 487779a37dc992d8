package io.github.reactiveraft.tables.internal.store;

import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** A store with changes that are not written yet. A change returns a new version, so a rollback has nothing to undo. */
final class StoreVersion implements KeyValues {

    private static final TreePMap<byte[], Optional<byte[]>> UNCHANGED = TreePMap.empty(KeyRange.ORDER);

    /** One of about so many removals looks at its neighbours. A scan steps over about as many at each empty range. */
    private static final int LOOK_EVERY = 16;

    private final KeyValues base;

    /** Empty for a key that was removed. */
    private final TreePMap<byte[], Optional<byte[]>> changes;

    /** Scans of this version, on any thread, join the ranges between which they have found no key. */
    private final AtomicReference<EmptyRanges> empty;

    /** What a scan of any version has joined last. A table that is being written has moved on by then. */
    private final AtomicReference<@Nullable KeyRange> hint;

    private final long removedCount;

    StoreVersion(KeyValues base, EmptyRanges empty) {
        this(base, UNCHANGED, new AtomicReference<>(empty), new AtomicReference<>(), 0);
    }

    private StoreVersion(
            KeyValues base,
            TreePMap<byte[], Optional<byte[]>> changes,
            AtomicReference<EmptyRanges> empty,
            AtomicReference<@Nullable KeyRange> hint,
            long removedCount) {
        this.base = base;
        this.changes = changes;
        this.empty = empty;
        this.hint = hint;
        this.removedCount = removedCount;
    }

    private StoreVersion with(TreePMap<byte[], Optional<byte[]>> nextChanges, EmptyRanges nextEmpty, long nextCount) {
        return new StoreVersion(base, nextChanges, new AtomicReference<>(nextEmpty), hint, nextCount);
    }

    StoreVersion put(byte[] key, byte[] value) {
        return with(changes.plus(key, Optional.of(value)), empty().without(key), removedCount);
    }

    /** The key must exist. */
    StoreVersion remove(byte[] key) {
        long count = removedCount + 1;
        // Not every so many, because the keys of rows and of their indexes take turns.
        boolean looksAround = StoredRow.mix(count) % LOOK_EVERY == 0;
        EmptyRanges more =
                empty().removed(key, count, looksAround ? range -> !new Merged(range, false).hasNext() : null);
        return with(changes.plus(key, Optional.empty()), more, count);
    }

    EmptyRanges empty() {
        return Objects.requireNonNull(empty.get());
    }

    void forgetEmptyRanges() {
        empty.set(EmptyRanges.NONE);
    }

    boolean isChanged() {
        return !changes.isEmpty();
    }

    /** Writes the changes to the base, which must be a {@link KeyValueStore}. */
    StoreVersion written() {
        KeyValueStore store = (KeyValueStore) base;
        changes.forEach((key, value) -> value.ifPresentOrElse(bytes -> store.put(key, bytes), () -> store.remove(key)));
        StoreVersion next = with(UNCHANGED, empty(), removedCount);
        KeyRange probablyEmpty = hint.get();
        if (probablyEmpty != null) {
            next.new AroundGaps(probablyEmpty, false).peek();
            hint.set(null);
        }
        return next;
    }

    /** This version on a copy of its base. */
    StoreVersion on(KeyValues copy) {
        return new StoreVersion(copy, changes, empty, hint, removedCount);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        Optional<byte[]> changed = changes.get(key);
        return changed == null ? base.get(key) : changed.orElse(null);
    }

    /** The range must have an end. */
    @Override
    public Iterator<Map.Entry<byte[], byte[]>> scan(KeyRange range, boolean isDescending) {
        return new AroundGaps(range, isDescending);
    }

    /** Reads the parts of a range that lie between the empty ones. */
    private final class AroundGaps extends PullIterator<Map.Entry<byte[], byte[]>> {

        private final boolean isDescending;
        private final EmptyRanges gaps = empty();
        private KeyRange rest;

        /** The gap that follows the present part. */
        private EmptyRanges.@Nullable Gap ahead;

        private Iterator<Map.Entry<byte[], byte[]>> part = Collections.emptyIterator();

        AroundGaps(KeyRange range, boolean isDescending) {
            EmptyRanges.Gap atStart = gaps.upTo(range.from());
            this.rest = atStart == null ? range : range.from(atStart.before());
            this.isDescending = isDescending;
            this.ahead = isDescending || atStart == null || !range.contains(atStart.before()) ? null : atStart;
        }

        @Override
        protected Map.@Nullable Entry<byte[], byte[]> pull() {
            EmptyRanges.Gap first = null;
            EmptyRanges.Gap last = null;
            while (!part.hasNext() && rest.contains(rest.from())) {
                last = first == null ? null : ahead;
                first = first == null ? ahead : first;
                part = new Merged(nextPart(), isDescending);
            }
            if (first != null && last != null) {
                join(isDescending ? last : first, isDescending ? first : last);
            }
            return part.hasNext() ? part.next() : null;
        }

        private void join(EmptyRanges.Gap lower, EmptyRanges.Gap upper) {
            empty.updateAndGet(known -> known.joined(lower.from(), upper.before(), removedCount));
            hint.set(KeyRange.ALL.from(lower.from()).upTo(upper.before()));
        }

        private KeyRange nextPart() {
            KeyRange whole = rest;
            EmptyRanges.Gap gap = isDescending ? gaps.before(whole.before().orElseThrow()) : gaps.after(whole.from());
            ahead = gap;
            if (gap == null) {
                rest = whole.before(whole.from());
                return whole;
            }
            KeyRange lower = whole.before(gap.from());
            KeyRange upper = whole.from(gap.before());
            rest = isDescending ? lower : upper;
            return isDescending ? upper : lower;
        }
    }

    private final class Merged extends PullIterator<Map.Entry<byte[], byte[]>> {

        private final PullIterator<Map.Entry<byte[], byte[]>> stored;
        private final PullIterator<Map.Entry<byte[], Optional<byte[]>>> changed;
        private final Comparator<byte[]> order;

        Merged(KeyRange range, boolean isDescending) {
            NavigableMap<byte[], Optional<byte[]>> own = range.of(changes);
            stored = of(base.scan(range, isDescending), entry -> entry);
            changed = of((isDescending ? own.descendingMap() : own).entrySet().iterator(), entry -> entry);
            order = isDescending ? KeyRange.ORDER.reversed() : KeyRange.ORDER;
        }

        @Override
        protected Map.@Nullable Entry<byte[], byte[]> pull() {
            for (var change = changed.peek(); change != null; change = changed.peek()) {
                Map.Entry<byte[], byte[]> old = stored.peek();
                int place = old == null ? 1 : order.compare(old.getKey(), change.getKey());
                if (place < 0) {
                    break;
                }
                if (place == 0) {
                    stored.next();
                }
                Optional<byte[]> value = changed.next().getValue();
                if (value.isPresent()) {
                    return Map.entry(change.getKey(), value.get());
                }
            }
            return stored.hasNext() ? stored.next() : null;
        }
    }
}
