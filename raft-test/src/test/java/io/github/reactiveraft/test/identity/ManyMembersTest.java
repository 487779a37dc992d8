package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.test.disk.Quiet;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hard state has room for about 40 of these names. */
@ExtendWith(Quiet.class)
@Tag("slow")
class ManyMembersTest {
    private static final String[] VOTERS = {"n1", "n2", "n3"};
    private static final List<String> OTHERS =
            IntStream.range(10, 60).mapToObj(number -> "x".repeat(60) + number).toList();

    private final Hosts hosts =
            new Hosts(1, Stream.concat(Stream.of(VOTERS), OTHERS.stream()).toList());
    private final Host n1 = hosts.host("n1");

    private void bootstrap(int featureLevel) {
        hosts.all().forEach(host -> host.options(server -> server.maxFeatureLevel(featureLevel)));
        hosts.bootstrap(VOTERS);
    }

    private void add(List<String> names, BiFunction<Members, String, Members> role) {
        Members wanted = Members.of(VOTERS);
        for (String name : names) {
            hosts.host(name).start();
            wanted = role.apply(wanted, name);
        }
        n1.change(wanted);
        hosts.await(() -> names.stream().allMatch(name -> hosts.host(name).isReady()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void clusterOutlivesAnyNumberOfFormerMembers(int featureLevel) {
        bootstrap(featureLevel);

        for (int from = 0; from < OTHERS.size(); from += 10) {
            List<String> learners = OTHERS.subList(from, from + 10);
            add(learners, Members::withLearner);
            n1.change(Members.of(VOTERS));
            learners.forEach(name -> hosts.host(name).kill());
        }

        assertThat(n1.add(1)).isEqualTo(1);
        assertThat(hosts.running()).hasSize(3).allMatch(Host::isReady);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "1, true"})
    void clusterHasMoreMembersThanTheHardStateHasRoomFor(int featureLevel, boolean areVoters) {
        bootstrap(featureLevel);

        add(OTHERS, areVoters ? Members::with : Members::withLearner);
        n1.add(1);
        n1.kill();

        assertThat(hosts.leader().add(1)).isEqualTo(2);
        assertThat(hosts.running()).noneMatch(host -> host.node().status().hasEnded());
    }
}
