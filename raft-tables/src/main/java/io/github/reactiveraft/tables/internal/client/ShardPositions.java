package io.github.reactiveraft.tables.internal.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The place in a stream of all shards: the text of a {@link StreamPosition} for each. */
record ShardPositions(List<String> byShard) {

    /** Needs no escaping in a URL or a header. */
    private static final String SEPARATOR = "_";

    static Optional<ShardPositions> parse(String text, int shardCount) {
        List<String> parts = List.of(text.strip().split(SEPARATOR, shardCount + 1));
        return parts.size() == shardCount
                        && parts.stream()
                                .allMatch(part -> StreamPosition.parse(part).isPresent())
                ? Optional.of(new ShardPositions(parts))
                : Optional.empty();
    }

    ShardPositions with(int shard, String position) {
        List<String> next = new ArrayList<>(byShard);
        next.set(shard, position);
        return new ShardPositions(next);
    }

    @Override
    public String toString() {
        return String.join(SEPARATOR, byShard);
    }
}
