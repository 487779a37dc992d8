package io.github.reactiveraft.tables;

import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.value.RangeSpec;
import io.github.reactiveraft.tables.internal.value.RangeSpec.Bound;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The only {@link Range}. */
record ImmutableRange(RangeSpec spec) implements Range, RangeSpec.Holder {

    @Override
    public Range from(Object... parts) {
        return with(new Bound(List.of(parts), (range, key) -> range.from(key)));
    }

    @Override
    public Range before(Object... parts) {
        return with(new Bound(List.of(parts), (range, key) -> range.before(key)));
    }

    @Override
    public Range upTo(Object... parts) {
        return with(new Bound(List.of(parts), KeyRange::upTo));
    }

    @Override
    public Range startingWith(String text) {
        // The last byte would end the string.
        return with(new Bound(List.of(text), (range, key) -> range.withPrefix(Arrays.copyOf(key, key.length - 1))));
    }

    private Range with(Bound bound) {
        return new ImmutableRange(spec.with(bound));
    }

    @Override
    public Range after(Optional<String> cursor) {
        String last = cursor.filter(text -> !text.isEmpty()).orElse(null);
        return new ImmutableRange(new RangeSpec(spec.prefix(), spec.bounds(), last, spec.isDescending()));
    }

    @Override
    public Range descending() {
        return new ImmutableRange(new RangeSpec(spec.prefix(), spec.bounds(), spec.cursor(), true));
    }
}
