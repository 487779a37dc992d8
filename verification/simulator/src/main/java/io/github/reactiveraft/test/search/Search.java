package io.github.reactiveraft.test.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Visits every state that a scenario can reach. It goes breadth-first, so the first violation has a shortest schedule.
 */
public final class Search {

    private static final int PROGRESS_INTERVAL = 100_000;

    /**
     * The way to a state, as the number of each step that was chosen. It needs far less memory than the states on it.
     */
    private record Trail(@Nullable Trail before, int choice, int depth) {}

    private record Reached(ClusterState state, Trail trail) {}

    private final Map<History, Hashed<History>> histories = new HashMap<>();
    private final FingerprintSet seen = new FingerprintSet();
    private final Queue<Reached> queue = new ArrayDeque<>();
    private final ClusterState first;
    private final LongConsumer progress;

    private Search(SearchPlan plan, LongConsumer progress) {
        Scenario scenario = plan.scenario();
        MemberGraph graph = new MemberGraph(plan.bounds());
        List<MemberGraph.Vertex> members =
                Names.ALL.stream().map(scenario::start).map(graph::vertexOf).toList();
        this.first = new ClusterState(members, List.of(), new Hashed<>(scenario.history()), plan.bounds());
        this.progress = progress;
    }

    /**
     * Searches on the caller's thread, until it has seen all states or a violation.
     *
     * @param progress gets the number of states after every 100,000
     */
    public static SearchResult run(SearchPlan plan, LongConsumer progress) {
        return new Search(plan, progress).visitAll();
    }

    private SearchResult visitAll() {
        visit(first, new Trail(null, 0, 0));
        int depth = 0;
        for (Reached reached = queue.poll(); reached != null; reached = queue.poll()) {
            depth = reached.trail.depth;
            List<Step> steps = reached.state.steps();
            for (int choice = 0; choice < steps.size(); choice++) {
                Trail trail = new Trail(reached.trail, choice, depth + 1);
                try {
                    visit(reached.state.after(steps.get(choice), histories), trail);
                } catch (Violation violation) {
                    return new SearchResult(seen.size(), trail.depth, violation.getMessage(), schedule(trail));
                }
            }
        }
        return new SearchResult(seen.size(), depth, null, List.of());
    }

    private void visit(ClusterState state, Trail trail) {
        if (seen.add(state.fingerprint())) {
            state.check();
            queue.add(new Reached(state, trail));
            if (seen.size() % PROGRESS_INTERVAL == 0) {
                progress.accept(seen.size());
            }
        }
    }

    private List<String> schedule(Trail end) {
        int[] choices = new int[end.depth];
        for (Trail trail = end; trail.before != null; trail = trail.before) {
            choices[trail.depth - 1] = trail.choice;
        }
        List<String> lines = new ArrayList<>(ScheduleText.start(first));
        ClusterState state = first;
        for (int number = 1; number <= choices.length; number++) {
            Step step = state.steps().get(choices[number - 1]);
            lines.add(ScheduleText.line(number, state, step));
            if (number < choices.length) {
                state = state.after(step, histories);
            }
        }
        return lines;
    }
}
