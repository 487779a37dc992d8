package io.github.reactiveraft.recipes;

/** Orders the rows of a {@link Table}. Parts that a table does not need are empty or 0; numbers are not negative. */
record RowKey(String name, String text, long major, long minor) implements Comparable<RowKey> {

    static RowKey of(String name) {
        return new RowKey(name, "", 0, 0);
    }

    static RowKey of(String name, String text) {
        return new RowKey(name, text, 0, 0);
    }

    static RowKey of(long major, long minor) {
        return new RowKey("", "", major, minor);
    }

    @Override
    public int compareTo(RowKey other) {
        int order = name.compareTo(other.name);
        order = order != 0 ? order : text.compareTo(other.text);
        order = order != 0 ? order : Long.compare(major, other.major);
        return order != 0 ? order : Long.compare(minor, other.minor);
    }
}
