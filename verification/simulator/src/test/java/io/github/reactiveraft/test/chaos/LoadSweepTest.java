package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.load.Application;
import io.github.reactiveraft.test.load.LoadCase;
import io.github.reactiveraft.test.load.LoadCheck;
import io.github.reactiveraft.test.load.LoadReport;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes, services and hosts that are slow or overloaded. See {@link LoadCase} for how to choose other seeds. */
@Tag("slow")
class LoadSweepTest {

    private static final List<Application<?, ?, ?>> APPLICATIONS =
            List.of(Application.nodes(), Application.service(), Application.hosts());

    static Stream<LoadCase> fewSeeds() {
        return LoadCase.chosenOr(
                System.getProperties(),
                APPLICATIONS,
                new LoadCase(Application.nodes(), LoadCheck.SLOW_MEMBER, 2),
                new LoadCase(Application.hosts(), LoadCheck.SLOW_MEMBER, 2),
                new LoadCase(Application.nodes(), LoadCheck.SLOW_MEMBER, 27_011_800_008L),
                new LoadCase(Application.hosts(), LoadCheck.SLOW_MEMBER, 27_011_800_013L),
                new LoadCase(Application.hosts(), LoadCheck.SLOW_MEMBER, 27_011_900_163L),
                new LoadCase(Application.hosts(), LoadCheck.SLOW_MEMBER, 27_012_100_007L),
                new LoadCase(Application.service(), LoadCheck.SLOW_MEMBER, 27_012_000_007L),
                new LoadCase(Application.nodes(), LoadCheck.BURST, 2),
                new LoadCase(Application.nodes(), LoadCheck.OVERLOAD, 27_011_800_001L),
                new LoadCase(Application.service(), LoadCheck.OVERLOAD, 2),
                new LoadCase(Application.hosts(), LoadCheck.OVERLOAD, 27_011_200_012L),
                new LoadCase(Application.hosts(), LoadCheck.OVERLOAD, 27_011_200_022L),
                new LoadCase(Application.hosts(), LoadCheck.OVERLOAD, 27_011_800_001L),
                new LoadCase(Application.hosts(), LoadCheck.OVERLOAD, 27_012_200_011L),
                new LoadCase(Application.hosts(), LoadCheck.OVERLOAD, 27_013_100_007L),
                new LoadCase(Application.nodes(), LoadCheck.SLOW_CLUSTER, 6),
                new LoadCase(Application.service(), LoadCheck.SLOW_CLUSTER, 27_013_100_028L),
                new LoadCase(Application.service(), LoadCheck.SLOW_CLUSTER, 27_012_200_004L),
                new LoadCase(Application.nodes(), LoadCheck.SLOW_CLUSTER, 27_012_200_009L),
                new LoadCase(Application.hosts(), LoadCheck.SLOW_CLUSTER, 27_012_000_012L),
                new LoadCase(Application.nodes(), LoadCheck.SLOW_CLUSTER, 27_011_800_012L));
    }

    static Stream<LoadCase> manySeeds() {
        return LoadCase.many(System.getProperties(), APPLICATIONS);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("fewSeeds")
    void loadIsServed(LoadCase load) {
        LoadReport report = load.run();

        System.out.println(report);
        report.requireGood();
    }

    @Tag("sweep")
    @ParameterizedTest(name = "{0}")
    @MethodSource("manySeeds")
    void withManySeeds(LoadCase load) {
        loadIsServed(load);
    }
}
