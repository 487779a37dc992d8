package io.github.reactiveraft.core.host.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.replica.IdleBeat;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OutgoingBeatsTest {

    private static final List<NodeId> HOSTS = List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));

    /** A beat that is sent once too often would keep the followers of a lost leader paused. */
    @Test
    void eachHostGetsJustTheBeatsOfThisIntervalAndEarlierListsStay() {
        OutgoingBeats outgoing = new OutgoingBeats();
        SplittableRandom random = new SplittableRandom(1);
        SortedMap<Integer, Led> led = new TreeMap<>();
        for (int interval = 0; interval < 500; interval++) {
            int group = random.nextInt(4);
            if (random.nextBoolean()) {
                led.remove(group);
            } else {
                led.put(group, new Led(new IdleBeat(group, 1, 1), HOSTS.subList(random.nextInt(3), 3)));
            }
            List<IdleBeat> earlier = outgoing.to(HOSTS.get(2));
            List<IdleBeat> copy = List.copyOf(earlier);

            led.values().forEach(each -> outgoing.add(each.beat(), each.members()));
            outgoing.finish();

            assertThat(earlier).isEqualTo(copy);
            for (NodeId host : HOSTS) {
                assertThat(outgoing.to(host))
                        .isEqualTo(led.values().stream()
                                .filter(each -> each.members().contains(host))
                                .map(Led::beat)
                                .toList());
            }
        }
    }

    private record Led(IdleBeat beat, List<NodeId> members) {}
}
