package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.test.replicas.MethodCallScanner.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Sentences for the author of a state machine: what is most likely wrong with it, and what to do instead. */
public final class Mistake {

    private static final String LIKELY = "Likely mistake: ";

    private static final Pattern CLOCKS = Pattern.compile("java\\.lang\\.System\\.(currentTimeMillis|nanoTime)\\(.*"
            + "|java\\.time\\.\\w+\\.now\\(.*"
            + "|java\\.time\\.Clock\\.(system|tick).*"
            + "|java\\.util\\.Date\\.<init>\\(\\).*"
            + "|java\\.util\\.Calendar\\.getInstance\\(.*");

    private static final Pattern CHANCE = Pattern.compile("java\\.lang\\.Math\\.random\\(.*"
            + "|java\\.util\\.concurrent\\.ThreadLocalRandom\\.current\\(.*"
            + "|java\\.util\\.(Random|SplittableRandom)\\.<init>\\(\\).*"
            + "|java\\.security\\.SecureRandom\\.<init>\\(.*"
            + "|java\\.util\\.random\\.RandomGenerator\\.(of|getDefault)\\(.*"
            + "|java\\.util\\.UUID\\.randomUUID\\(.*"
            + "|java\\.util\\.Collections\\.shuffle\\(Ljava/util/List;\\).*");

    private Mistake() {}

    /**
     * What is most likely wrong.
     *
     * @param machine of the state machine
     * @param isRepeatable whether the same commands, executed again, give the same
     * @param otherwise what is wrong if it is neither chance nor order
     */
    public static String of(Divergence divergence, Class<?> machine, boolean isRepeatable, Supplier<String> otherwise) {
        Sources sources = isRepeatable ? new Sources(List.of(), List.of()) : Sources.of(machine);
        if (divergence.isOrder() && sources.isEmpty()) {
            return LIKELY
                    + "the order of a hash-ordered collection (HashMap, HashSet, Set.of), which is not the same on every"
                    + " replica: these are the same elements in another order. Keep them in a TreeMap or LinkedHashMap, or"
                    + " sort them before you put them out.";
        }
        return isRepeatable ? otherwise.get() : sources.told(machine);
    }

    /** Replicas differ although they applied the same commands, and nothing else happened to them. */
    public static String sourceOfItsOwn(Class<?> machine) {
        return Sources.of(machine).told(machine);
    }

    /** The advice if state machines that were started later agree with each other, but not with an earlier one. */
    static String changedHandler(String where) {
        return LIKELY + "a changed handler. The release that was started later, " + where + ", does something else for"
                + " the same commands, so its replay would change the past. Keep the former code, and put the change"
                + " behind a feature or a command version.";
    }

    /** Calls that give every replica something else. */
    private record Sources(List<String> clocks, List<String> draws) {

        static Sources of(Class<?> machine) {
            Map<String, List<Call>> callers = new LinkedHashMap<>();
            MethodCallScanner.of(machine)
                    .forEach(call -> callers.computeIfAbsent(call.caller(), name -> new ArrayList<>())
                            .add(call));
            // What a class further away calls may have nothing to do with it.
            return callers.values().stream()
                    .map(calls -> new Sources(matching(calls, CLOCKS), matching(calls, CHANCE)))
                    .filter(sources -> !sources.isEmpty())
                    .findFirst()
                    .orElse(new Sources(List.of(), List.of()));
        }

        private static List<String> matching(List<Call> calls, Pattern pattern) {
            return calls.stream()
                    .filter(call -> pattern.matcher(call.type() + "." + call.method() + call.descriptor())
                            .matches())
                    .map(Sources::text)
                    .toList();
        }

        private static String text(Call call) {
            String type = call.type().substring(call.type().lastIndexOf('.') + 1);
            String method = call.method().equals("<init>") ? "new " + type + "()" : type + "." + call.method() + "()";
            return call.caller() + " calls " + method;
        }

        boolean isEmpty() {
            return clocks.isEmpty() && draws.isEmpty();
        }

        String told(Class<?> machine) {
            List<String> advice = new ArrayList<>();
            if (!clocks.isEmpty()) {
                advice.add("the state machine looks at a clock: " + clocks.get(0)
                        + ". Take the time from ApplyContext.timestamp(), which is the same on every replica.");
            }
            if (!draws.isEmpty()) {
                advice.add("the state machine draws random numbers of its own: " + draws.get(0)
                        + ". Draw them from ApplyContext.random(), which gives every replica the same ones.");
            }
            if (advice.isEmpty()) {
                advice.add(simple(machine)
                        + " looks at something that is neither its state nor the command nor the context,"
                        + " and differs from replica to replica: a clock, a random number, a static field, an identity"
                        + " hashCode() or another thread. If the test upgrades it, the new release may have changed what"
                        + " a command does without a feature or a command version.");
            }
            return LIKELY + String.join(" Or: ", advice);
        }
    }

    /** Only replicas that were restored from a snapshot differ. */
    public static String forgotten(Class<?> machine, Optional<Difference> part) {
        return LIKELY + "the snapshot forgets " + field(part, "where every command was applied", "behind a snapshot")
                + ". " + howToSave(machine, " and read it in restore().")
                + " If you do that already, the snapshot forgets another field on which this one depends.";
    }

    /** Only replicas that have opened a checkpoint differ. */
    public static String missingInCheckpoint() {
        return LIKELY + "checkpoint() leaves out a part of the state, or open() does not read it."
                + " Write buffers and fields to the files in checkpoint(), and set every field in open().";
    }

    /** Something of the state before a snapshot was restored is still there. */
    public static String kept(Optional<Difference> part) {
        return LIKELY + "restore() keeps "
                + field(part, "in a replica that was never restored", "in one that had another state before")
                + ". Clear the whole state before you read the snapshot.";
    }

    /** The advice if a state machine still shows later commands after it has restored an earlier snapshot. */
    static String keptOrForgotten(Class<?> machine, Optional<Difference> part) {
        return LIKELY + "restore() does not replace "
                + field(part, "at the snapshot", "after later commands and a restore of that snapshot")
                + ". " + howToSave(machine, ", and set or clear it in restore().");
    }

    /** A subclass of {@link SimpleStateMachine} cannot override the snapshot methods, so it needs other advice. */
    private static String howToSave(Class<?> machine, String inRestore) {
        return SimpleStateMachine.class.isAssignableFrom(machine)
                ? "Keep it in the value that you pass to update(), and let the state's codec write and read it."
                : "Write it in " + simple(machine) + ".snapshot()" + inRestore;
    }

    /** A query left something behind. */
    public static String changedByQueries(Optional<Difference> part) {
        return LIKELY + "query() changes " + field(part, "where nobody asked", "where somebody did")
                + ". Change the state in apply() only; reads are not in the log, so that no other replica hears of them.";
    }

    /** Taking a snapshot left something behind. */
    public static String changedByCapture(Optional<Difference> part) {
        return LIKELY + "snapshot() changes " + field(part, "without a snapshot", "behind one")
                + ". Leave the state as it is: every node takes its snapshots when it likes.";
    }

    /** A snapshot shows more than the state when it was taken. */
    public static String capturedLate() {
        return LIKELY
                + "snapshot() reads the state when its chunks are asked for, and commands have been applied since. Copy"
                + " or encode the state in snapshot() itself, before it returns.";
    }

    /** Only the language and the time zone of the machine were another. */
    public static String place() {
        return LIKELY + "something depends on the language or the time zone of the computer. Name them:"
                + " toLowerCase(Locale.ROOT), String.format(Locale.ROOT, ..), ZoneOffset.UTC.";
    }

    private static String field(Optional<Difference> part, String left, String right) {
        return part.map(difference -> "field '" + difference.path() + "', which is " + difference.left() + " " + left
                        + " and " + difference.right() + " " + right)
                .orElse("a part of the state");
    }

    static String stateIn(String field) {
        return "keeps state in " + field
                + ", which is not replicated, not in snapshots, and not rolled back. Keep it in a Table.";
    }

    static String modifiedCollection(StackTraceElement place) {
        return "modifies a stored value: the lists, sets and maps of a row are unmodifiable (" + place.getFileName()
                + ":" + place.getLineNumber() + "). Change a copy, and put() a new value with it.";
    }

    static String modifiedArray(Object table) {
        return "modifies a stored value: it changes a byte[] from " + table
                + " and does not put it back. Values are copies, so the change is lost. Call put() after the change.";
    }

    /** Members of a service that still logs commands do different things for the same command. */
    public static String changedByRelease() {
        return LIKELY + "a handler is not deterministic, or a release has changed it, while the cluster still logs"
                + " commands. Allow feature level 2, do not hold the upgrade, and wait until the status has"
                + " handlersMayChangeFrom.";
    }

    /** Two nodes were given one object. */
    static String shared() {
        return LIKELY + "all nodes share one state machine. Hand over what makes a new one at every call, such as"
                + " MyStateMachine::new.";
    }

    /** What was put out has changed since. */
    public static String givenAway() {
        return LIKELY
                + "a part of the state itself was given away, and later commands change it. Put out a copy, such as"
                + " List.copyOf(..).";
    }

    private static String simple(Class<?> machine) {
        String name = machine.getName();
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }
}
