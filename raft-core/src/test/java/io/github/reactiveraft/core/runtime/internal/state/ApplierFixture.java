package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.loop.Stopwatch;
import java.util.ArrayList;
import java.util.List;

/** An applier that is told what is committed by the test, and what came of it. */
class ApplierFixture {

    final Bench bench = new Bench();
    final LogCache tail = bench.logCache(64 * 1024);
    final List<String> heard = new ArrayList<>();
    final List<Integer> slices = new ArrayList<>();
    final List<Throwable> failures = new ArrayList<>();
    StateDigests<Long> digests = new StateDigests<>(bench.group(), new Replica<>(new Adder()), Codec.int64());

    Applier<Long, Long> following(Adder machine) {
        Applier<Long, Long> applier = applier(machine);
        applier.applied().subscribe(slice -> slices.add(slice.count()), failures::add);
        return applier;
    }

    Applier<Long, Long> applier(Adder machine) {
        Replica<Long, Long> replica = new Replica<>(machine);
        digests = new StateDigests<>(bench.group(), replica, Codec.int64());
        return new Applier<>(bench.group(), tail, replica, bench.catalog(null), digests, Stopwatch.NONE, this::hear);
    }

    private void hear(Applied<Long> applied, long index) {
        for (Change<Long> change : applied.changes()) {
            heard.add("change " + change.index() + " to " + change.value());
        }
        heard.add(index + "=" + applied.result());
    }
}
