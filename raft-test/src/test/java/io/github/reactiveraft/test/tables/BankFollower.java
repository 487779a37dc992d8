package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.tables.Bank.Account;
import io.github.reactiveraft.test.tables.Bank.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Follows a range of accounts, and remembers each complete copy that it has had. */
final class BankFollower {

    private final int from;
    private final int before;
    private final Stamps copy = new Stamps();
    private final List<Long> seen = new ArrayList<>();
    private @Nullable String position;
    private boolean isSynced;

    /** The stamps of the accounts in the range, with a hash that is cheap to keep. */
    private final class Stamps {
        final Map<Integer, Long> byId = new TreeMap<>();
        long hash;

        void set(int id, @Nullable Long stamp) {
            if (id >= from && id < before) {
                hash += hashOf(id, stamp) - hashOf(id, stamp == null ? byId.remove(id) : byId.put(id, stamp));
            }
        }

        private static long hashOf(int id, @Nullable Long stamp) {
            return stamp == null ? 0 : new SplittableRandom(stamp << 16 | id).nextLong();
        }
    }

    BankFollower(int from, int before) {
        this.from = from;
        this.before = before;
    }

    /** Now and then it is slow, or it leaves for a while and resumes from its position. */
    Flux<?> follow(ServiceClient bank, RandomGenerator random, Scheduler timers, BooleanSupplier isCalm) {
        return Flux.defer(
                        () -> bank.follow(Bank.ACCOUNTS, Range.all().from(from).before(before), position))
                .concatMap(
                        update -> {
                            onUpdate(update);
                            boolean isSlow = !isCalm.getAsBoolean() && random.nextInt(isSynced ? 40 : 700) == 0;
                            return isSlow
                                    ? Mono.delay(Duration.ofMillis(random.nextInt(1_500)), timers)
                                    : Mono.just(0L);
                        },
                        0)
                .takeUntil(next -> isSynced && !isCalm.getAsBoolean() && random.nextInt(25) == 0)
                .repeatWhen(
                        ends -> ends.concatMap(end -> Mono.delay(Duration.ofMillis(random.nextInt(3_000)), timers)));
    }

    private void onUpdate(Update<Integer, Account> update) {
        switch (update.kind()) {
            case RESET -> {
                isSynced = false;
                List.copyOf(copy.byId.keySet()).forEach(id -> copy.set(id, null));
            }
            case PUT, REMOVE -> {
                assertThat(update.key()).as("a key of the range").isBetween(from, before - 1);
                copy.set(
                        update.key(),
                        update.kind() == Update.Kind.PUT ? update.value().stamp() : null);
            }
            case SYNCED -> isSynced = true;
        }
        assertThat(update.position().isPresent())
                .as("a position comes with a complete copy")
                .isEqualTo(isSynced);
        position = update.position().orElse(null);
        if (isSynced) {
            seen.add(copy.hash);
        }
    }

    /** Each complete copy was a state of the range, none was older than the one before, and the last is the newest. */
    void check(List<Integer> fillers, List<Row<Long, Entry>> journal) {
        Stamps table = new Stamps();
        fillers.forEach(id -> table.set(id, 0L));
        List<Long> states = new ArrayList<>(List.of(table.hash));
        Map<Integer, Instant> expiries = new TreeMap<>();
        for (Row<Long, Entry> row : journal) {
            Entry entry = row.value();
            expire(table, expiries, entry.time(), states);
            table.set(entry.id(), entry.removed() ? null : row.key());
            expiries.compute(entry.id(), (id, old) -> entry.expiry().orElse(null));
            states.add(table.hash);
        }
        expire(table, expiries, Instant.MAX, states);

        int at = 0;
        for (int i = 0; i < seen.size(); i++) {
            int steps = states.subList(at, states.size()).indexOf(seen.get(i));
            assertThat(steps)
                    .as("copy %d of %s is a state that the range had", i, this)
                    .isNotNegative();
            at += steps;
        }
        assertThat(isSynced).as("%s is in sync in the end", this).isTrue();
        assertThat(copy.byId).as("the last copy of %s", this).isEqualTo(table.byId);
    }

    private static void expire(Stamps table, Map<Integer, Instant> expiries, Instant upTo, List<Long> states) {
        List<Integer> due = expiries.entrySet().stream()
                .filter(each -> !each.getValue().isAfter(upTo))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        for (int id : due) {
            expiries.remove(id);
            table.set(id, null);
            states.add(table.hash);
        }
    }

    @Override
    public String toString() {
        return "the follower of " + from + " to " + before;
    }
}
