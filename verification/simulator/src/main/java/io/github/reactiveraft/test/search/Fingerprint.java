package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hashes everything that is reachable from an object to 64 bits, as if the members had other names. It uses reflection,
 * so a field that is added to the core is covered without a change here.
 *
 * <p>Two counters of the core would make every state a new one. The epoch is left out, because the core only asks
 * whether an event has the present one. The ids of writes are counted from the last one that has finished.
 */
final class Fingerprint {

    /** The number of ways to name three members. Renaming 0 changes nothing. */
    static final int RENAMINGS = 6;

    private static final List<String> NEW_NAMES = List.of("ABC", "ACB", "BAC", "BCA", "CAB", "CBA");
    private static final String EPOCH = "RoleState.epoch";
    private static final Set<String> WRITE_IDS =
            Set.of("PendingWrites.lastId", "PendingWrites.lastHardStateId", "PendingWrites.persistedId", "Write.id");

    private static final ClassValue<List<Slot>> SLOTS = new ClassValue<>() {
        @Override
        protected List<Slot> computeValue(Class<?> type) {
            return slotsOf(type);
        }
    };

    private record Slot(VarHandle field, boolean isWriteId) {}

    private final String newNames;
    private final long finishedWrites;
    /** All the rules of a core refer to the same state, which is hashed only once. */
    private final IdentityHashMap<Object, Long> hashed = new IdentityHashMap<>(128);

    private Fingerprint(int renaming, long finishedWrites) {
        this.newNames = NEW_NAMES.get(renaming);
        this.finishedWrites = finishedWrites;
    }

    static long of(Object value, int renaming, long finishedWrites) {
        return new Fingerprint(renaming, finishedWrites).hash(value);
    }

    /** The output function of SplitMix64: each bit of the input changes about half the bits of the result. */
    static long mix(long value) {
        long bits = value + 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }

    private long hash(@Nullable Object value) {
        if (value == null) {
            return 0;
        }
        if (value instanceof Long || value instanceof Integer) {
            return mix(((Number) value).longValue());
        }
        if (value instanceof Boolean flag) {
            return mix(flag ? 1 : 0);
        }
        if (value instanceof NodeId node) {
            return mix(newNames.charAt(Names.indexOf(node)));
        }
        if (value instanceof String || value instanceof Enum) {
            return hashText(value.toString());
        }
        Long hash = hashed.get(value);
        if (hash == null) {
            hash = mix(hashParts(value));
            hashed.put(value, hash);
        }
        return hash;
    }

    private static long hashText(String text) {
        long hash = 1;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash + text.charAt(i));
        }
        return hash;
    }

    /** Maps and sets are summed, because a renaming changes their order. */
    private long hashParts(Object value) {
        long hash = 2;
        if (value instanceof EntryBatch batch) {
            return batch.isEmpty() ? hash : hash(List.of(batch.firstIndex(), Entry.decode(batch)));
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += mix(31 * hash(entry.getKey()) + hash(entry.getValue()));
            }
        } else if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                hash = value instanceof Set ? hash + hash(element) : mix(31 * hash + hash(element));
            }
        } else {
            hash = value.getClass().getName().hashCode();
            for (Slot slot : SLOTS.get(value.getClass())) {
                hash = mix(31 * hash + hashField(value, slot));
            }
        }
        return hash;
    }

    private long hashField(Object owner, Slot slot) {
        Object value = slot.field.get(owner);
        return slot.isWriteId ? mix(Math.max(0, (Long) value - finishedWrites)) : hash(value);
    }

    private static List<Slot> slotsOf(Class<?> type) {
        if (!type.getName().startsWith("io.github.reactiveraft.")) {
            throw new IllegalArgumentException("A fingerprint cannot cover a " + type.getTypeName());
        }
        List<Slot> slots = new ArrayList<>();
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                String name = owner.getSimpleName() + "." + field.getName();
                if (!Modifier.isStatic(field.getModifiers()) && !name.equals(EPOCH)) {
                    slots.add(new Slot(handleOf(field), WRITE_IDS.contains(name)));
                }
            }
        }
        return slots;
    }

    /** The library's modules are open, so their private fields may be read. */
    static VarHandle handleOf(Field field) {
        try {
            return MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectVarHandle(field);
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException("Cannot read " + field, closed);
        }
    }
}
