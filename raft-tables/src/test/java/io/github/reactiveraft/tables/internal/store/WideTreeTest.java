package io.github.reactiveraft.tables.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the tree with a {@link TreeMap}, also in all the versions that random changes leave behind. */
class WideTreeTest {

    private static final byte[] EDGES = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF};

    enum Keys {
        /** They are prefixes of each other, and differ in zeros at their ends and in the sign of a byte. */
        SHORT,
        /** They share prefixes of many lengths, so that heads are often equal. */
        PREFIXED,
        ASCENDING,
        DESCENDING;

        byte[] next(Random random, int step) {
            return switch (this) {
                case SHORT -> edges(random, 0, random.nextInt(8));
                case PREFIXED -> edges(random, 5 * random.nextInt(5), random.nextInt(7));
                case ASCENDING -> number(step);
                case DESCENDING -> number(Integer.MAX_VALUE - step);
            };
        }

        private static byte[] edges(Random random, int zeroCount, int count) {
            byte[] key = new byte[1 + zeroCount + count];
            for (int i = 0; i < key.length; i++) {
                key[i] = i == 0 || i > zeroCount ? EDGES[random.nextInt(EDGES.length)] : 0;
            }
            return random.nextInt(100) == 0 ? new byte[0] : key;
        }
    }

    private record Version(WideTree<byte[], Integer> tree, NavigableMap<byte[], Integer> model) {}

    @ParameterizedTest
    @CsvSource({
        "SHORT, true, 3000",
        "SHORT, false, 1000",
        "PREFIXED, true, 16000",
        "ASCENDING, true, 12000",
        "DESCENDING, true, 3000"
    })
    void treeThatGrowsAndShrinksToNothingEqualsATreeMapInEachKeptVersion(Keys keys, boolean hasHeads, int peakSize) {
        Random random = new Random(peakSize);
        WideTree<byte[], Integer> tree = WideTree.empty(hasHeads ? SortOrder.BYTES : Arrays::compareUnsigned);
        NavigableMap<byte[], Integer> model = new TreeMap<>(KeyRange.ORDER);
        List<Version> kept = new ArrayList<>();

        boolean isGrowing = true;
        for (int step = 0; isGrowing || !model.isEmpty(); step++) {
            byte[] key = keys.next(random, step);
            boolean removes = random.nextInt(10) < (isGrowing ? 1 : 8);
            if (!model.isEmpty() && random.nextInt(10) < (removes ? 9 : 2)) {
                key = presentNear(model, keys.next(random, random.nextInt(step + 1)), random);
            }
            tree = change(new Version(tree, model), key, removes ? -1 : step);
            isGrowing &= model.size() < peakSize;
            if (random.nextInt(1 + model.size() / 3) == 0) {
                kept.add(new Version(tree, new TreeMap<>(model)));
            }
        }

        assertThat(kept).hasSizeGreaterThan(20);
        kept.forEach(version -> check(version, keys, random));
    }

    /** Drafts and rollbacks continue from versions that others have continued from already. */
    @ParameterizedTest
    @CsvSource({"SHORT, 25", "PREFIXED, 300", "SHORT, 800"})
    void noVersionChangesWhenOthersAreMadeFromIt(Keys keys, int size) {
        Random random = new Random(size);
        NavigableMap<byte[], Integer> start = new TreeMap<>(KeyRange.ORDER);
        WideTree<byte[], Integer> tree = WideTree.empty(SortOrder.BYTES);
        while (start.size() < size) {
            tree = change(new Version(tree, start), keys.next(random, 0), start.size());
        }
        List<Version> all = new ArrayList<>(List.of(new Version(tree, start)));

        for (int step = 0; step < 400; step++) {
            Version base = all.get(Math.max(0, all.size() - 1 - random.nextInt(4)));
            NavigableMap<byte[], Integer> model = new TreeMap<>(base.model());
            byte[] key = keys.next(random, 0);
            key = model.isEmpty() || random.nextInt(3) == 0 ? key : presentNear(model, key, random);
            all.add(new Version(change(new Version(base.tree(), model), key, random.nextBoolean() ? -1 : step), model));
        }

        all.forEach(version -> check(version, keys, random));
    }

    @Test
    void changeOfAFoundKeyComparesItOnlyWithItselfAndHeadsSpareTheOtherComparisons() {
        AtomicInteger comparisons = new AtomicInteger();
        WideTree<Long, Long> tree = WideTree.empty(new SortOrder<>() {
            @Override
            public int compare(Long one, Long other) {
                comparisons.incrementAndGet();
                return one.compareTo(other);
            }

            @Override
            public long head(Long key, int prefixLength) {
                return key;
            }
        });
        for (long key = 0; key < 10_000; key++) {
            tree = tree.with(key, key);
        }
        comparisons.set(0);

        WideTree<Long, Long> changed = tree.with(tree.find(5_001L), 5_001L, -1L);

        assertThat(comparisons).hasValue(2);
        assertThat(changed.get(5_001L)).isEqualTo(-1);
    }

    /** A key may be a whole row, which the memory budget counts only while it is in its table. */
    @Test
    void searchesMeetNoKeyThatWasRemovedOrReplaced() {
        Set<byte[]> met = Collections.newSetFromMap(new IdentityHashMap<>());
        WideTree<byte[], Integer> tree = WideTree.empty((one, other) -> {
            met.add(one);
            return Arrays.compareUnsigned(one, other);
        });
        List<byte[]> former = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            former.add(number(i));
            tree = tree.with(former.get(i), i);
        }
        for (int i = 0; i < 2_000; i++) {
            tree = i % 3 == 0 ? tree.without(number(i)) : tree.with(number(i), i);
        }
        met.clear();

        for (int i = 0; i < 2_000; i++) {
            assertThat(tree.get(number(i))).isEqualTo(i % 3 == 0 ? null : i);
        }

        assertThat(met).hasSize(tree.size());
        assertThat(former).noneMatch(met::contains);
    }

    /** Narrower nodes would take more memory than is counted, and more levels than a path can name. */
    @Test
    void leafThatLosesItsKeysKeepsAtLeastEight() {
        TreeNode<Integer, Integer> root = TreeNode.empty(Integer::compare);
        long first = 0;
        for (int key = 1_000; key > 0; key--) {
            root = root.changed(first, true, key, key).asRoot();
        }

        for (int key = 1; !root.isLeaf(); key++) {
            TreeNode<Integer, Integer> leaf = root;
            while (!leaf.isLeaf()) {
                leaf = leaf.child(0);
            }
            assertThat(leaf.size).isBetween(8, 31);
            root = root.changed(first, false, key, null).asRoot();
        }
    }

    @Test
    void slotServesOnlyItsOwnKeyAndVersion() {
        WideTree<byte[], Integer> tree = WideTree.empty(SortOrder.BYTES);
        WideTree.Slot<byte[], Integer> slot = tree.find(number(1));

        assertThatIllegalArgumentException().isThrownBy(() -> tree.with(slot, number(2), 2));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> tree.with(number(0), 0).with(slot, number(1), 1));
    }

    /** Changes the model too. A negative value removes the key. */
    private static WideTree<byte[], Integer> change(Version version, byte[] key, int value) {
        WideTree.Slot<byte[], Integer> slot = version.tree().find(key);
        assertThat(slot.value())
                .isEqualTo(
                        value < 0
                                ? version.model().remove(key)
                                : version.model().put(key, value));
        return value < 0 ? version.tree().withoutKeyAt(slot) : version.tree().with(slot, key, value);
    }

    /** Often one at an end, as queues and expiries remove them. */
    private static byte[] presentNear(NavigableMap<byte[], Integer> model, byte[] key, Random random) {
        byte[] ceiling = model.ceilingKey(key);
        return (random.nextInt(5) == 0 ? model.firstKey() : ceiling == null ? model.lastKey() : ceiling).clone();
    }

    private static void check(Version version, Keys keys, Random random) {
        WideTree<byte[], Integer> tree = version.tree();
        NavigableMap<byte[], Integer> model = version.model();
        assertThat(tree.size()).isEqualTo(model.size());
        assertThat(tree.firstKey()).isEqualTo(model.isEmpty() ? null : model.firstKey());
        checkValues(tree.values(), model);
        assertThat(model.keySet().stream().map(tree::get).toList()).isEqualTo(List.copyOf(model.values()));
        for (int i = 0; i < 3; i++) {
            byte[] from = keys.next(random, random.nextInt(1 + 2 * model.size()));
            byte[] before = i == 0 ? null : keys.next(random, random.nextInt(1 + 2 * model.size()));
            KeyRange range = before == null
                    ? KeyRange.ALL.from(from)
                    : KeyRange.ALL.from(from).before(before);
            assertThat(tree.get(from)).isEqualTo(model.get(from));
            checkValues(tree.values(from, before, false), range.of(model));
            checkValues(tree.values(from, before, true), range.of(model).descendingMap());
        }
    }

    private static void checkValues(Collection<Integer> values, Map<byte[], Integer> model) {
        List<Integer> read = new ArrayList<>();
        Iterator<Integer> iterator = values.iterator();
        iterator.forEachRemaining(read::add);
        assertThat(read).isEqualTo(List.copyOf(model.values()));
        assertThat(values.size()).isEqualTo(read.size());
        assertThatThrownBy(iterator::next).isInstanceOf(NoSuchElementException.class);
    }

    private static byte[] number(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
