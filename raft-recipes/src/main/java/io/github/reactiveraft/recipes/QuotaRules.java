package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.util.List;
import java.util.stream.Stream;

/**
 * The quota in the replicated state. Each member has a row with what it can hold, and the least of them is in force. So
 * all replicas refuse the same commands, whatever their own settings are.
 */
final class QuotaRules {
    /** Also the fixed quota of command version 1. */
    static final long DEFAULT_BYTES = 256L << 20;

    static final long LEAST_BYTES = 1L << 20;
    static final long MOST_BYTES = 64L << 30;

    private static final long LEAST_LEASE_BYTES = 4L << 20;
    private static final int MOST_MEMBERS = 1_000;

    private QuotaRules() {}

    /**
     * Sessions and claims may exceed the quota by this, so that locks work and queues can be emptied when it is full.
     */
    static long leaseBytes(long quota) {
        return Math.max(LEAST_LEASE_BYTES, quota / 4);
    }

    record Share(String member, long bytes) implements Row {
        @Override
        public RowKey key() {
            return RowKey.of(member);
        }
    }

    /** Sets one member's row. Former members lose theirs, and new ones start with the quota in force. */
    record Announce(Share share, List<String> members)
            implements MessageTypes.SecondVersion<Numeric>, MessageTypes.Administrative {
        Announce {
            Limits.check("The quota in bytes", share.bytes(), LEAST_BYTES, MOST_BYTES);
            Limits.check("The number of members", members.size(), 1, MOST_MEMBERS);
            members.forEach(Limits::checkText);
        }

        @Override
        public Numeric apply(RecipeState store) {
            Table<Share> shares = store.table(Share.class);
            long before = inForce(store);
            List.copyOf(shares.all()).stream()
                    .filter(old -> !members.contains(old.member()))
                    .forEach(store::remove);
            for (String member : members) {
                if (member.equals(share.member())) {
                    shares.put(share);
                } else if (shares.get(RowKey.of(member)).isEmpty()) {
                    shares.put(new Share(member, before));
                }
            }
            return new Numeric(inForce(store));
        }

        @Override
        public List<String> touched() {
            return List.of(RecipeAccess.ALL_NAMES);
        }
    }

    record GetShares() implements Query<Shares> {
        @Override
        public Shares answer(RecipeState store) {
            return new Shares(List.copyOf(store.table(Share.class).all()), usage(store));
        }

        @Override
        public List<String> touched() {
            return List.of();
        }
    }

    record Shares(List<Share> shares, Used used) implements RecipeMessage {
        /** Whether the command would change nothing that matters. */
        boolean include(Announce announce) {
            return shares.isEmpty()
                    ? announce.share().bytes() == DEFAULT_BYTES
                    : shares.contains(announce.share())
                            && shares.stream().map(Share::member).toList().equals(announce.members());
        }
    }

    record Used(long usedBytes, long quotaBytes) implements RecipeUsage {}

    static Used usage(RecipeState store) {
        return new Used(store.byteCount(), inForce(store));
    }

    /** Decides before the log, where the state is not known. It leaves that to the quota if this is the lower limit. */
    static boolean fitsHeap(MessageTypes.Command<?> command, HeapBudget heap, RecipeUsage usage) {
        long bytes = Math.min((long) Table.ROW_BYTES + command.valueBytes(), usage.quotaBytes() - usage.usedBytes());
        return switch (command.growth()) {
            case NONE -> true;
            case LEASE -> heap.room() + 2 * heap.reserve() > 0;
            case COUNT -> bytes <= 0 || bytes <= heap.room() + heap.reserve() / 2;
            case DATA -> bytes <= 0 || bytes <= heap.room();
        };
    }

    static void requireSpaceForData(RecipeState store) {
        long quota = inForce(store);
        if (store.byteCount() >= quota) {
            throw full(store, quota, "remove keys, cancel or take items of queues, or raise the quota");
        }
    }

    /** For a command that may add megabytes. One that adds nothing passes, so that a full state can be emptied. */
    static void requireSpaceToGrow(RecipeState store, long growth) {
        long quota = inForce(store);
        if (growth > 0 && store.byteCount() + growth > quota) {
            throw RecipeState.refusal("The recipes hold " + store.byteCount() + " bytes, and " + growth
                    + " more would exceed their limit of " + (quota >> 20) + " MiB: remove data, or raise the quota");
        }
    }

    /** Data may exceed a quota that was lowered. That must not take the space of leases. */
    static void requireSpaceForLeases(RecipeState store) {
        long quota = inForce(store);
        long limit = quota + leaseBytes(quota);
        if (store.byteCount() >= limit && (store.version() == 1 || usedByLeases(store) >= leaseBytes(quota))) {
            throw full(store, limit, "release leases, remove data, or raise the quota");
        }
    }

    /** The text is a replicated result, so version 1 keeps its own. */
    private static RaftException full(RecipeState store, long limit, String advice) {
        return RecipeState.refusal("The recipes hold " + (limit >> 20) + " MiB, which is their limit: "
                + (store.version() == 1 ? "remove keys or take items from queues" : advice));
    }

    private static long usedByLeases(RecipeState store) {
        return Stream.of(
                        SessionRules.Live.class,
                        SessionRules.Client.class,
                        ClaimRules.Claim.class,
                        ClaimRules.Waiter.class,
                        PermitRules.Usage.class,
                        PermitRules.Holder.class,
                        RevocationRules.Notice.class,
                        RevocationRules.Eviction.class)
                .mapToLong(type -> store.table(type).byteCount())
                .sum();
    }

    private static long inForce(RecipeState store) {
        long least = Long.MAX_VALUE;
        for (Share share : store.table(Share.class).all()) {
            least = Math.min(least, share.bytes());
        }
        return least == Long.MAX_VALUE ? DEFAULT_BYTES : least;
    }
}
