package io.github.reactiveraft.recipes;

/** Orders the rows of a {@link Table}. Parts that a table does not need are empty or 0; numbers are not negative. */
record Key(String name, String text, long major, long minor) implements Comparable<Key> {

    static Key of(String name) {
        return new Key(name, "", 0, 0);
    }

    static Key of(String name, String text) {
        return new Key(name, text, 0, 0);
    }

    static Key of(long major, long minor) {
        return new Key("", "", major, minor);
    }

    @Override
    public int compareTo(Key other) {
        int order = name.compareTo(other.name);
        order = order != 0 ? order : text.compareTo(other.text);
        order = order != 0 ? order : Long.compare(major, other.major);
        return order != 0 ? order : Long.compare(minor, other.minor);
    }
}
