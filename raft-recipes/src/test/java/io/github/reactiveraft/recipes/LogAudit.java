package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks from commands, results and changes alone that holders never overlap by the log's time, and that a session
 * never comes back once its permits have gone to another.
 */
final class LogAudit {

    private final SortedMap<Long, Entry> log = new TreeMap<>();
    private final Map<Long, Instant> promisedUntil = new HashMap<>();
    private final Map<RowKey, ClaimRules.Resource> asked = new HashMap<>();
    private final Map<RowKey, PermitRules.Permits> held = new HashMap<>();
    private final Map<RowKey, Instant> revokedUntil = new HashMap<>();
    private final Set<Long> ended = new HashSet<>();
    private final Duration timeout;

    record Entry(RecipeMessage command, RecipeMessage result, LogEntryContext context) {}

    LogAudit(Duration timeout) {
        this.timeout = timeout;
    }

    void add(Entry entry) {
        log.putIfAbsent(entry.context().index(), entry);
    }

    void check() {
        log.values().forEach(this::check);
    }

    private void check(Entry entry) {
        Instant now = entry.context().timestamp();
        RowKey released = entry.command() instanceof ClaimRules.Release release
                ? RowKey.of(release.session().index(), release.id())
                : RowKey.of(0, 0);
        held.remove(released);
        for (RecipeMessage change : entry.context().changes()) {
            if (change instanceof ClaimRules.Granted grant && grant.token() == ClaimRules.Granted.REVOKED) {
                revokedUntil.put(
                        RowKey.of(grant.session(), grant.claim()),
                        promisedUntil.getOrDefault(grant.session(), Instant.MAX));
            } else if (change instanceof ClaimRules.Granted grant) {
                granted(RowKey.of(grant.session(), grant.claim()), entry);
                // An expiry may grant a claim in the very entry that releases it.
                held.remove(released);
            }
        }
        if (entry.result() instanceof SessionRules.Id id) {
            promisedUntil.put(id.index(), now.plus(timeout));
        } else if (entry.command() instanceof SessionRules.Renew renew
                && ((SessionRules.Renewed) entry.result()).isLive()) {
            assertThat(ended)
                    .as("A session is revived by %s", entry)
                    .doesNotContain(renew.session().index());
            promisedUntil.put(renew.session().index(), now.plus(timeout));
        } else if (entry.command() instanceof ClaimRules.Acquire acquire) {
            RowKey claim = RowKey.of(acquire.session().index(), acquire.id());
            asked.put(claim, acquire.resource());
            if (((Numeric) entry.result()).value() > 0) {
                granted(claim, entry);
            }
        }
    }

    private void granted(RowKey claim, Entry entry) {
        if (!(asked.get(claim) instanceof PermitRules.Permits permits)) {
            return;
        }
        held.remove(claim);
        long taken = permits.count();
        for (Map.Entry<RowKey, PermitRules.Permits> other : held.entrySet()) {
            long session = other.getKey().major();
            if (other.getValue().name().equals(permits.name())) {
                if (revokedUntil
                        .getOrDefault(other.getKey(), promisedUntil.getOrDefault(session, Instant.MAX))
                        .isAfter(entry.context().timestamp())) {
                    taken += other.getValue().count();
                } else if (permits.count() == permits.capacity() && !revokedUntil.containsKey(other.getKey())) {
                    ended.add(session);
                }
            }
        }
        assertThat(taken).as("Holders overlap at %s", entry).isLessThanOrEqualTo(permits.capacity());
        held.put(claim, permits);
    }
}
