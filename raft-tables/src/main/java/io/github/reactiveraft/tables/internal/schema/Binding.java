package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One release under the cluster's schema. The release may be ahead of the schema in force, during an upgrade, or behind
 * it, after a rollback.
 */
public final class Binding {

    private final Definition definition;
    private final Schema schema;
    private final Scope scope;
    private final Scope stored;
    private final Scope storing;
    private final Scope known;
    private final Map<String, String> additions = new TreeMap<>();
    private final boolean hasUnknown;

    /** What a later release has put in force, and this one lacks. */
    private final Set<String> rolledBack;

    private final List<String> tableNames;

    /** The next schema, by what it retires. That depends on which retired tables are empty. On the loop only. */
    private final Map<Set<String>, Optional<BuiltIn.SetSchema>> next = new HashMap<>();

    /** Throws {@link IllegalStateException} if the release cannot work with the schema. */
    public Binding(Definition definition, Schema schema) {
        this.definition = definition.honouring(schema);
        this.schema = schema;
        Set<String> hidden = definition.all().keySet().stream()
                .filter(name -> !schema.has(name) && (Definition.isDeclared(name) || schema.has(Elements.owner(name))))
                .collect(Collectors.toUnmodifiableSet());
        this.scope = new Scope(hidden, true);
        this.stored = new Scope(
                hidden.stream().filter(schema.retired()::contains).collect(Collectors.toUnmodifiableSet()), false);
        Set<String> dropped = new TreeSet<>(schema.retired());
        definition.retired().stream()
                .filter(name -> !Definition.isDeclared(name) && !schema.isStored(name))
                .forEach(dropped::add);
        // Earlier releases cannot read a row without a field that they require, so that waits for the switch.
        this.storing = new Scope(
                hidden.stream()
                        .filter(name -> dropped.contains(name)
                                || makesOptional(name)
                                || (name.startsWith("unique ") && schema.isSuspended(name)))
                        .collect(Collectors.toUnmodifiableSet()),
                true);
        additions.putAll(definition.describe(dropped));
        additions.keySet().removeIf(name -> schema.isStored(name) || storing.hides(name));
        this.known = new Scope(
                schema.retired().stream()
                        .filter(name -> !definition.all().containsKey(name))
                        .collect(Collectors.toUnmodifiableSet()),
                true);
        this.hasUnknown = !definition.all().keySet().containsAll(schema.stored().keySet());
        this.rolledBack = new TreeSet<>(schema.elements().keySet());
        rolledBack.removeAll(definition.all().keySet());
        this.tableNames = Stream.concat(
                        this.definition.tables().stream().map(TableDefinition::name),
                        schema.stored().keySet().stream().flatMap(element -> Schema.tableOf(element).stream()))
                .distinct()
                .sorted()
                .toList();
        List<String> conflicts = conflicts();
        if (!conflicts.isEmpty()) {
            throw new IllegalStateException(
                    "This release of the service '" + definition.name()
                            + "' cannot work with the cluster's data, which is unharmed: "
                            + String.join("; ", conflicts)
                            + ". Run the release that the cluster has switched to, or a later one. To remove something, keep its code for one release and name it in retire(); see 'Change a service' in the manual");
        }
    }

    private boolean makesOptional(String element) {
        return element.endsWith(Elements.DEFAULT) && schema.has(fieldOf(element));
    }

    static String fieldOf(String defaultElement) {
        return defaultElement.substring(0, defaultElement.length() - Elements.DEFAULT.length());
    }

    private List<String> conflicts() {
        String service = schema.elements().getOrDefault(Schema.SERVICE, definition.name());
        if (!service.equals(definition.name())) {
            return List.of("it belongs to the service '" + service + "'");
        }
        String storedShard = schema.elements().getOrDefault(Schema.SHARD, "0 of 1");
        String ownShard = definition.all().getOrDefault(Schema.SHARD, "0 of 1");
        if (schema.revision() > 0 && !storedShard.equals(ownShard)) {
            return List.of("it belongs to shard " + storedShard + ", but this is shard " + ownShard);
        }
        List<String> conflicts = new ArrayList<>();
        // A release that lacks one element and adds another has probably renamed it by mistake.
        Set<String> revocable = additions.isEmpty() ? schema.revocable().orElse(Set.of()) : Set.of();
        schema.stored().forEach((name, theirs) -> {
            String own = definition.all().get(name);
            boolean isDefault = name.endsWith(Elements.DEFAULT);
            String owner = isDefault ? fieldOf(name) : Elements.owner(name);
            if (own != null && !own.equals(theirs)) {
                conflicts.add(name + " is " + theirs + " in the cluster, but " + own + " here" + howToFree(name));
            } else if (own == null && isDefault && definition.all().containsKey(owner)) {
                conflicts.add(owner + " may be missing in stored data, so it must stay optional or keep its @Default");
            } else if (own == null
                    && schema.has(name)
                    && !revocable.contains(name)
                    && (owner.isEmpty() || definition.all().containsKey(owner))) {
                conflicts.add(name + " is missing here");
            }
        });
        definition.all().forEach((name, own) -> {
            if (schema.retired().contains(name) && definition.wanted().containsKey(name)) {
                conflicts.add(name + " has been retired (run the newest release, or use another name)");
            } else if ((scope.hides(name) || (!schema.isStored(name) && schema.isStored(Elements.owner(name))))
                    && Elements.isField(name, own)
                    && !definition.all().containsKey(name + Elements.DEFAULT)) {
                conflicts.add(name + " is new, so stored data lacks it (make it an Optional, or give it a @Default)"
                        + howToFree(Elements.owner(name)));
            }
        });
        definition.required().stream()
                .filter(name -> schema.revision() > 0 && !schema.has("feature " + name))
                .forEach(name -> conflicts.add("the data or the log is from before the feature " + name
                        + " (run a release that still has its code, until 'raft service' shows nothing pending)"));
        return Collections.unmodifiableList(conflicts);
    }

    /** Advice on how to drop an element that only a release which is not in force needs; else an empty text. */
    private String howToFree(String name) {
        TypeUses uses = new TypeUses(schema.stored());
        List<String> users = schema.stored().keySet().stream()
                .filter(other ->
                        Definition.isDeclared(other) && uses.of(List.of(other)).contains(name))
                .toList();
        return schema.has(name) || users.stream().anyMatch(schema::has)
                ? ""
                : " (if the release that added it will never run again, delete "
                        + (users.isEmpty() ? List.of(name) : users)
                        + " and their data with 'raft service --unsafe-drop', while the former release runs)";
    }

    public Definition definition() {
        return definition;
    }

    public Schema schema() {
        return schema;
    }

    /** For what a handler writes and returns. */
    public Scope storing() {
        return storing;
    }

    /** For finding out whether stored data has something of a later release, which makes a reader throw. */
    public Scope known() {
        return known;
    }

    /** What this release has to add to the schema before it writes anything. */
    public Map<String, String> additions() {
        return additions;
    }

    /** Whether the data may have tables, fields or commands that this release does not know. */
    public boolean hasUnknown() {
        return hasUnknown;
    }

    /** Whether the schema in force is that of a later release. */
    public boolean isRolledBack() {
        return !rolledBack.isEmpty();
    }

    /** What completes a rollback, once all members ask for the same. */
    public Optional<BuiltIn.Suspend> suspension() {
        return isRolledBack() ? Optional.of(new BuiltIn.Suspend(schema.revision() + 1, rolledBack)) : Optional.empty();
    }

    /** Whether an element is only kept for another release: it is not in force, and this release lacks it. */
    public boolean isLeftOver(String element) {
        return schema.isStored(element)
                && !schema.has(element)
                && !definition.all().containsKey(element);
    }

    /** The schema without an element that is {@link #isLeftOver left over}; empty if that cannot be dropped. */
    public Optional<Schema> without(String element) {
        // Features, migrations and unique indexes cannot be dropped, because rows may depend on what they have done.
        return !isLeftOver(element) || element.startsWith("feature ") || element.startsWith("unique ")
                ? Optional.empty()
                : Optional.of(schema.withoutAddition(element, definition.all().keySet()))
                        .filter(rest -> !rest.isStored(element));
    }

    /** This release's quota and retention, if they are not in force. */
    public Optional<BuiltIn.SetLimits> limits() {
        long retention = definition.keyRetentionMillis();
        return definition.quota() == schema.quota()
                        && schema.keyRetentionMillis().orElse(retention) == retention
                ? Optional.empty()
                : Optional.of(new BuiltIn.SetLimits(definition.quota(), retention));
    }

    /** A longer retention applies at once, and a shorter one when all members have it. */
    public long keyRetentionMillis() {
        return Math.max(
                definition.keyRetentionMillis(), schema.keyRetentionMillis().orElse(0L));
    }

    /** In their order, with those of other releases. */
    public List<String> tableNames() {
        return tableNames;
    }

    /** The JSON of a stored key for the followers of any release's table; empty if nobody can follow the table. */
    public byte[] keyJson(String table, byte[] key) {
        TableDefinition own = definition.table(table);
        if (own != null) {
            return own.topic() == null ? new byte[0] : own.keys().toJson(key);
        }
        Map<String, String> described = schema.stored();
        return KeyLayout.of(Objects.requireNonNull(described.get("table " + table)), described)
                .toJson(key);
    }

    /** For reading new commands: what is in force. */
    public Scope scope() {
        return scope;
    }

    /** For reading rows and logged commands: a retired field is absent, as in the release that deletes it. */
    public Scope stored() {
        return stored;
    }

    /** Whether this release adds something that is not in force yet, so that other members may run the former one. */
    public boolean isAhead() {
        return !schema.elements().keySet().containsAll(definition.wanted().keySet());
    }

    /**
     * The schema to switch to, if it differs from that in force. The same instance is returned while nothing changes.
     *
     * @param hasRows tells it of a table
     * @param hasFailedRows whether a migration has left rows, whose retry may need what is to be retired
     */
    public Optional<BuiltIn.SetSchema> next(Predicate<TableDefinition> hasRows, BooleanSupplier hasFailedRows) {
        // Only retire() takes elements out, so a release that was rolled back has to suspend the others first.
        if (isRolledBack()) {
            return Optional.empty();
        }
        Set<String> retiring = definition.retired().isEmpty() ? Set.of() : new TreeSet<>(definition.retired());
        if (!retiring.isEmpty() && hasFailedRows.getAsBoolean()) {
            retiring.retainAll(schema.retired());
        } else if (!retiring.isEmpty()) {
            definition.tables().stream()
                    .filter(table -> table.topic() != null && hasRows.test(table))
                    .forEach(table -> retiring.remove(table.element()));
        }
        return next.computeIfAbsent(retiring, this::describeNext);
    }

    private Optional<BuiltIn.SetSchema> describeNext(Set<String> retiring) {
        // Migrations may read what is retired, so they come first. So does what a skipped release would have added.
        boolean isTooEarly = definition.migrations().keySet().stream().anyMatch(name -> !schema.has("feature " + name))
                || definition.all().keySet().stream()
                        .anyMatch(name -> (Definition.isDeclared(name)
                                        || (definition.retired().contains(name) && schema.isStored(name)))
                                && !definition.wanted().containsKey(name)
                                && !schema.hasHad(name));
        Set<String> retired = retiring.stream()
                .filter(name -> !isTooEarly || schema.retired().contains(name))
                .collect(Collectors.toSet());
        SortedMap<String, String> elements = definition.describe(retired);
        if (elements.equals(schema.elements()) && definition.quota() == schema.quota()) {
            return Optional.empty();
        }
        List<String> migrations = List.copyOf(definition.migrations().keySet());
        return Optional.of(new BuiltIn.SetSchema(schema.revision() + 1, elements, migrations, definition.quota()));
    }
}
