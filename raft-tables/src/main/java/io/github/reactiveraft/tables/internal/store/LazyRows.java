package io.github.reactiveraft.tables.internal.store;

import java.util.AbstractCollection;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Rows that are read and decoded anew for each iteration. Only {@link #size} counts them, which may take long. */
public final class LazyRows<S, R> extends AbstractCollection<R> {

    private final Iterable<S> source;
    private final Function<S, R> decode;
    private final LongSupplier count;

    public LazyRows(Iterable<S> source, Function<S, R> decode, LongSupplier count) {
        this.source = source;
        this.decode = decode;
        this.count = count;
    }

    @Override
    public Iterator<R> iterator() {
        return PullIterator.of(source.iterator(), decode);
    }

    @Override
    public Spliterator<R> spliterator() {
        return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED);
    }

    @Override
    public boolean isEmpty() {
        return !source.iterator().hasNext();
    }

    @Override
    public Object[] toArray() {
        return stream().toArray();
    }

    @Override
    public int size() {
        return Math.toIntExact(count.getAsLong());
    }

    /** Counts the rows one by one, without decoding them. */
    public long count(Runnable onRow) {
        long counted = 0;
        for (Iterator<S> rest = source.iterator(); rest.hasNext(); rest.next()) {
            onRow.run();
            counted++;
        }
        return counted;
    }
}
