package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A log entry without its bytes, so that members can be renamed in it. Its place in a list gives its index. */
record Entry(long term, EntryType type, @Nullable Membership membership) {

    static final Proposal COMMAND = Proposal.command(Bytes.empty());

    static Entry noop(long term) {
        return new Entry(term, EntryType.NOOP, null);
    }

    static Entry command(long term) {
        return new Entry(term, EntryType.COMMAND, null);
    }

    static Entry change(long term, Membership membership) {
        return new Entry(term, EntryType.MEMBERSHIP, membership);
    }

    static List<Entry> decode(EntryBatch batch) {
        return LongStream.range(0, batch.count())
                .map(offset -> batch.firstIndex() + offset)
                .mapToObj(index -> new Entry(
                        batch.term(index),
                        batch.type(index),
                        batch.memberships().get(index)))
                .toList();
    }

    /** Encodes the entries of a log that come after an index. */
    static EntryBatch encode(List<Entry> log, long after) {
        List<EntryBatch> parts = new ArrayList<>();
        for (int i = (int) after; i < log.size(); i++) {
            parts.add(EntryBatch.encode(
                    i + 1L, log.get(i).term, 0, List.of(log.get(i).proposal())));
        }
        return parts.isEmpty() ? EntryBatch.empty() : EntryBatch.join(parts);
    }

    static boolean startsWith(List<Entry> log, List<Entry> prefix) {
        return log.size() >= prefix.size() && log.subList(0, prefix.size()).equals(prefix);
    }

    private Proposal proposal() {
        if (membership != null) {
            return Proposal.membership(membership);
        }
        return type == EntryType.NOOP ? Proposal.noop() : COMMAND;
    }
}
