package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.List;

/**
 * Sees every step of every member. The types of {@code core.protocol} are not API; a module needs {@code --add-exports}
 * to use them.
 */
@SuppressWarnings("exports")
public interface NodeObserver {

    /**
     * The core of a member has taken a step.
     *
     * @param effects what the member does now
     * @param view the state after the step
     */
    void onStep(NodeId node, List<Effect> effects, RaftView view);
}
