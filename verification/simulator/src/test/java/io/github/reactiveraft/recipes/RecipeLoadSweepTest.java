package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.test.load.Application;
import io.github.reactiveraft.test.load.LoadCase;
import io.github.reactiveraft.test.load.LoadCheck;
import io.github.reactiveraft.test.load.LoadReport;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.scheduler.Scheduler;

/** Recipes on a cluster that is slow or overloaded. See {@link LoadCase} for how to choose other seeds. */
@Tag("slow")
class RecipeLoadSweepTest {

    private static final List<Application<?, ?, ?>> APPLICATIONS =
            List.of(new Application<RecipeMessage, RecipeMessage, RecipeMessage>(
                    "recipes", false, RecipeMachine::new, RecipeLoadSweepTest::writer));

    static Stream<LoadCase> fewSeeds() {
        return LoadCase.chosenOr(
                System.getProperties(), APPLICATIONS, new LoadCase(APPLICATIONS.get(0), LoadCheck.BURST, 2));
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

    private static Application.Writer writer(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Scheduler timers) {
        ReplicatedMap<String> map = Recipes.builder(client)
                .description("load")
                .timers(timers)
                .blockingScheduler(timers)
                .build()
                .map("load", Codec.utf8());
        return payload -> map.put("key", payload);
    }
}
