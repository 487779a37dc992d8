package io.github.reactiveraft.tables.internal.store;

import java.util.Arrays;

/** Makes changed copies of the arrays in the nodes of a {@link WideTree}. No method changes its arguments. */
final class NodeArrays {

    private NodeArrays() {}

    static Object[] replaced(Object[] array, int position, Object element) {
        Object[] copy = Arrays.copyOf(array, array.length, Object[].class);
        copy[position] = element;
        return copy;
    }

    static Object[] inserted(Object[] array, int position, Object element) {
        Object[] copy = new Object[array.length + 1];
        System.arraycopy(array, 0, copy, 0, position);
        copy[position] = element;
        System.arraycopy(array, position, copy, position + 1, array.length - position);
        return copy;
    }

    static Object[] removed(Object[] array, int position) {
        Object[] copy = new Object[array.length - 1];
        System.arraycopy(array, 0, copy, 0, position);
        System.arraycopy(array, position + 1, copy, position, copy.length - position);
        return copy;
    }

    static Object[] joined(Object[] first, Object[] second) {
        Object[] copy = Arrays.copyOf(first, first.length + second.length, Object[].class);
        System.arraycopy(second, 0, copy, first.length, second.length);
        return copy;
    }
}
