package io.github.reactiveraft.test.search;

import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.InvariantViolation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The states of single members, and the transitions between them. Millions of cluster states are combinations of far
 * fewer member states, so the core runs only once for each member state and action.
 */
final class MemberGraph {

    /** @param violation the property that the action violates whatever the other members do, or null */
    record Transition(
            Action action,
            Vertex target,
            List<Hashed<Message>> sent,
            List<Effect> observed,
            @Nullable Violation violation) {}

    private final Bounds bounds;
    private final Map<Long, Vertex> vertices = new HashMap<>();
    private final Map<Message, Hashed<Message>> messages = new HashMap<>();

    MemberGraph(Bounds bounds) {
        this.bounds = bounds;
    }

    Vertex vertexOf(MemberDriver driver) {
        MemberState state = driver.state();
        long finishedWrites = state.recording().finishedWrites();
        return vertices.computeIfAbsent(
                Fingerprint.of(driver.contents(), 0, finishedWrites),
                unknown -> new Vertex(new Hashed<>(state, driver.contents(), finishedWrites)));
    }

    /** A state of one member, with the transitions that were computed for it so far. */
    final class Vertex {

        private final Hashed<MemberState> hashed;
        private final Map<Hashed<Message>, Optional<Transition>> arrivals = new HashMap<>();
        private @Nullable List<Transition> own;

        private Vertex(Hashed<MemberState> hashed) {
            this.hashed = hashed;
        }

        Hashed<MemberState> hashed() {
            return hashed;
        }

        MemberState state() {
            return hashed.value();
        }

        /** The transitions that need no message. */
        List<Transition> own() {
            if (own == null) {
                own = Actions.of(state(), bounds).stream()
                        .flatMap(action -> run(action).stream())
                        .filter(this::hasEffect)
                        .toList();
            }
            return own;
        }

        /** Empty if the member would have more unfinished writes than the bounds allow. */
        Optional<Transition> receive(Hashed<Message> message) {
            return arrivals.computeIfAbsent(message, unknown -> run(Actions.receive(unknown.value(), bounds)));
        }

        private boolean hasEffect(Transition transition) {
            return transition.target != this
                    || !transition.sent.isEmpty()
                    || !transition.observed.isEmpty()
                    || transition.violation != null;
        }

        private Optional<Transition> run(Action action) {
            MemberDriver driver = new MemberDriver(state());
            try {
                action.run().accept(driver);
                if (bounds.count(Limit.WRITES) == 0) {
                    driver.finishAllWrites();
                }
                SafetyChecks.checkStep(state(), driver.state());
                driver.sent().forEach(message -> SafetyChecks.checkSent(driver.state(), message));
            } catch (Violation violation) {
                return Optional.of(new Transition(action, vertexOf(driver), List.of(), List.of(), violation));
            } catch (RuntimeException stopped) {
                String reason = stopped instanceof InvariantViolation ? stopped.getMessage() : stopped.toString();
                Violation violation = new Violation("Core Invariant", state().name() + " stops: " + reason);
                return Optional.of(new Transition(action, this, List.of(), List.of(), violation));
            }
            if (driver.state().writes().size() > bounds.count(Limit.WRITES)) {
                return Optional.empty();
            }
            List<Hashed<Message>> sent = driver.sent().stream()
                    .map(message -> messages.computeIfAbsent(message, Hashed::new))
                    .toList();
            Vertex target = driver.state().recording().equals(state().recording()) ? this : vertexOf(driver);
            return Optional.of(new Transition(action, target, List.copyOf(sent), driver.observed(), null));
        }
    }
}
