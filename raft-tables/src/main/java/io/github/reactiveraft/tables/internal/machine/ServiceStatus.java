package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.session.ApplicationSwitch;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a service for its operators and its workers.
 *
 * @param version the command version in force
 */
record ServiceStatus(ServiceState state, int version, Supplier<String> whyCommandsAreLogged) {

    /** The most events that the report names for holding up other events. */
    private static final int NAMED_EVENTS = 3;

    BuiltIn.Backlog backlog(String consumer) {
        Definition.Outbox outbox = state.definition().outboxes().get(consumer);
        if (outbox == null) {
            throw QueryRunner.unknown(
                    "consumer", consumer, state.definition().outboxes().keySet());
        }
        // While the service is paused, it claims that the lease is taken, so that the workers wait.
        boolean isLeased = state.isPaused()
                || new StateView(state, true).get(OwnTables.LEASES, consumer).isPresent();
        return new BuiltIn.Backlog(
                outbox.event().topic(),
                state.position().index(),
                size(outbox.table()),
                isLeased,
                version >= LibraryFeature.PARALLEL_EFFECTS.version(),
                version >= LibraryFeature.WIDE_DELIVERY_WINDOW.version());
    }

    private long size(Table<?, ?> table) {
        return state.data(table.name()).size();
    }

    BuiltIn.Status status() {
        Definition definition = state.definition();
        Schema schema = state.binding().schema();
        List<String> pending = Stream.of(
                        state.binding().limits().stream()
                                .map(limits ->
                                        "set the quota to " + limits.quota() + " bytes and the retention of keys to "
                                                + Duration.ofMillis(limits.keyRetentionMillis())
                                                + ", when all members run with these"),
                        definition.wanted().keySet().stream()
                                .filter(name -> !schema.has(name))
                                .map(name -> "add " + name),
                        schema.stored().keySet().stream()
                                .filter(name -> !definition.wanted().containsKey(name))
                                .map(name -> (definition.all().containsKey(name) ? "retire " : "keep unknown ") + name),
                        Stream.of(state.log()).filter(Optional::isEmpty).map(none -> whyCommandsAreLogged.get()),
                        state
                                .log()
                                .filter(log -> !log.isCompacted())
                                .map(log -> "compact the logs of all members up to index " + log.compactUpTo())
                                .stream(),
                        state.migrating().names().stream().map(name -> "run migration " + name),
                        Stream.of("retry or discard the failed rows of migrations")
                                .filter(any -> Migrations.hasFailedRows(state)),
                        Stream.of("end holdUpgrade").filter(held -> definition.isHeld()))
                .flatMap(names -> names)
                .toList();
        return new BuiltIn.Status(
                definition.name(),
                schema.revision(),
                schema.elements(),
                pending,
                List.copyOf(definition.queries().keySet()),
                definition.tables().stream()
                        .filter(table -> table.topic() != null)
                        .collect(Collectors.toMap(TableDefinition::name, table -> size(table.table()))),
                definition.outboxes().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                outbox -> size(outbox.getValue().table()))),
                size(OwnTables.TIMERS),
                Capacity.usedBytes(state),
                schema.quota(),
                size(OwnTables.FAILED),
                state.log().flatMap(ServiceState.LogState::handlersMayChangeFrom),
                Optional.of(warnings()).filter(warnings -> !warnings.isEmpty()));
    }

    Map<String, Long> figures(Optional<HandlerWatch.SlowRun> slow) {
        Schema schema = state.binding().schema();
        Map<String, Long> figures = new TreeMap<>(
                Map.of("used", Capacity.usedBytes(state), "quota", schema.quota(), "failed", size(OwnTables.FAILED)));
        if (schema.revision() > 1) {
            var last = schema.isRevocable() ? ApplicationSwitch.REVOCABLE_SCHEMA : ApplicationSwitch.FINAL_SCHEMA;
            figures.put(last.figure(), schema.revision());
        }
        state.definition().tables().stream()
                .filter(table -> table.topic() != null)
                .forEach(table -> figures.put("bytes table " + table.name(), bytes(table.table())));
        state.definition().outboxes().forEach((name, outbox) -> {
            figures.put("backlog " + name, size(outbox.table()));
            figures.put("bytes events for " + name, bytes(outbox.table()));
        });
        new StateView(state, true)
                .values(OwnTables.FAILED, Range.all().startingWith(FailedWork.EVENT))
                .filter(failed -> BuiltIn.Failed.holdsUpOthers(failed.cause()))
                .limit(NAMED_EVENTS)
                .forEach(failed -> figures.put("holds-up " + failed.id() + ": " + failed.cause(), failed.time()));
        figures.put("bytes timers", bytes(OwnTables.TIMERS));
        figures.put(
                "bytes idempotency keys",
                Stream.of(OwnTables.KEYS, OwnTables.OUTCOMES, OwnTables.PINNED_KEYS, OwnTables.DELIVERED)
                        .mapToLong(this::bytes)
                        .sum());
        figures.putAll(copies());
        slow.ifPresent(run ->
                figures.putAll(Map.of("slow " + run.name(), run.duration().toMillis(), "slow-at", run.logTime())));
        long retiredFields = schema.retired().stream()
                .filter(name -> !Elements.owner(name).isEmpty() && !name.endsWith(Elements.DEFAULT))
                .count();
        if (retiredFields > 0) {
            figures.put("retired-fields", retiredFields);
        }
        if (state.isPaused()) {
            figures.put("paused", 1L);
        }
        if (state.definition().isHeld()) {
            figures.put("holds-upgrade", 1L);
        }
        if (schema.revision() > 0 && state.binding().isAhead()) {
            figures.put(ApplicationSwitch.AHEAD, 1L);
        }
        return figures;
    }

    /** Figures about data that the state keeps although no read shows it, which an erasure has to report. */
    private Map<String, Long> copies() {
        Map<String, Long> copies = new TreeMap<>();
        copies.put("copies key-bytes", bytes(OwnTables.KEYS) + bytes(OwnTables.OUTCOMES));
        copies.put("copies key-millis", state.binding().keyRetentionMillis());
        copies.put(
                "copies pinned-key-bytes",
                bytes(OwnTables.DELIVERED) + (KeptKeys.hasPinned(state) ? bytes(OwnTables.PINNED_KEYS) : 0));
        copies.put(
                "copies left-events",
                state.binding().schema().stored().keySet().stream()
                        .filter(element -> element.startsWith("consumer ")
                                && state.binding().isLeftOver(element))
                        .flatMap(element -> Schema.tableOf(element).stream())
                        .mapToLong(table -> state.data(table).size())
                        .sum());
        if (hasExpiredRows()) {
            copies.put("copies expired-rows", 1L);
        }
        return copies;
    }

    /** Whether a user's table has expired rows that are not deleted yet. No read shows them. */
    private boolean hasExpiredRows() {
        return state.binding().tableNames().stream()
                .filter(name ->
                        OwnTables.ALL.stream().noneMatch(own -> own.name().equals(name)))
                .anyMatch(name -> state.data(name).nextExpiry() <= state.expiredUpTo());
    }

    private long bytes(Table<?, ?> table) {
        return state.data(table.name()).byteCount();
    }

    private List<String> warnings() {
        List<String> warnings =
                new ArrayList<>(state.definition().sharding().tables().warnings());
        if (state.isPaused()) {
            warnings.add(
                    "The service was restored paused, so no timers, expiry or consumers run. If it replaces the former cluster, add --resume; a copy would repeat what that has done since "
                            + Instant.ofEpochMilli(state.expiredUpTo()));
        }
        long quota = state.binding().schema().quota();
        if (Capacity.usedBytes(state) > quota - quota / 20) {
            warnings.add(
                    "The quota is almost or entirely used up: remove rows, run the consumers, keep idempotency keys for less time, or raise it");
        }
        if (Migrations.waitsForMemory(state)) {
            warnings.add(Migrations.NO_MEMORY_TEXT);
        }
        if (state.binding().isRolledBack()) {
            warnings.add(
                    "The schema of a later release is in force. Its unique indexes and features are suspended when all members run this release, at feature level "
                            + LibraryFeature.SUSPENSION_AFTER_ROLLBACK.level());
        }
        state.binding().schema().stored().keySet().stream()
                .filter(state.binding()::isLeftOver)
                .forEach(element -> leftOver(element).ifPresent(warnings::add));
        return warnings;
    }

    private Optional<String> leftOver(String element) {
        String drop = ". If that will never run again, delete them with: raft service --unsafe-drop '" + element + "'";
        long count =
                Schema.tableOf(element).map(table -> state.data(table).size()).orElse(0L);
        String text = switch (element.substring(0, element.indexOf(' ') + 1)) {
            case "unique ", "feature " -> " is suspended until all members run a release that declares it";
            case "table " ->
                count == 0 ? null : " keeps " + count + " rows for another release, outside the quota" + drop;
            case "consumer " ->
                " keeps " + count + " events and all further ones for another release, within the quota" + drop;
            case "command " ->
                size(OwnTables.TIMERS) == 0
                        ? null
                        : " may have timers that wait for another release, within the quota" + drop;
            default -> null;
        };
        return Optional.ofNullable(text).map(element::concat);
    }
}
