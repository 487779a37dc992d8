package io.github.reactiveraft.test.script;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.GetDigest;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.Introduce;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.protocol.Effect.RoundBegun;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.test.sim.MessageText;
import io.github.reactiveraft.test.sim.NetworkObserver;
import io.github.reactiveraft.test.sim.NodeObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What happens in a cluster, one event a line. Messages are shown when they arrive, so one that is lost is not shown.
 * Heartbeats that say nothing new are left out, with their answers, unless a read waits for them; so are other messages
 * that are only repeated.
 */
final class Transcript implements NetworkObserver, NodeObserver {

    /** What members ask each other beside Raft's own messages. */
    private static final Set<Class<?>> SIDE_QUESTIONS = Set.of(Introduce.class, GetDigest.class, GetStatus.class);

    private final List<String> lines = new ArrayList<>();
    private final Map<List<Object>, String> latestMessages = new HashMap<>();
    private final Map<NodeId, Role> roles = new HashMap<>();
    private int appendCount;
    /** Who has asked whom since its latest round of reads began. */
    private final Set<List<NodeId>> askedInRound = new HashSet<>();
    /** The first requests of rounds: reads wait for their answers. */
    private final Set<RaftRequest> awaited = Collections.newSetFromMap(new IdentityHashMap<>());

    void add(String line) {
        lines.add(line);
    }

    int lineCount() {
        return lines.size();
    }

    /** How many AppendEntries have arrived, shown or not. */
    int appendCount() {
        return appendCount;
    }

    /** All lines since the last call. */
    List<String> take() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    @Override
    public void onRequest(NodeId from, NodeId to, RaftRequest request) {
        if (request instanceof AppendEntries && askedInRound.add(List.of(from, to))) {
            awaited.add(request);
        }
    }

    @Override
    public void onRequestArrived(NodeId from, NodeId to, RaftRequest request) {
        if (request instanceof AppendEntries) {
            appendCount++;
        }
        onMessage(from, to, request, request);
    }

    @Override
    public void onReplyArrived(NodeId from, NodeId to, RaftRequest request, RaftResponse response) {
        onMessage(from, to, request, response);
    }

    private void onMessage(NodeId from, NodeId to, RaftRequest request, Object message) {
        boolean isReport = request instanceof Forward forward && forward.kind() == Forward.Kind.MEMBERS;
        boolean asksForHandshake =
                message instanceof RaftResponse response && ClusterBindingState.asksForHandshake(response);
        if (isReport || asksForHandshake || SIDE_QUESTIONS.contains(request.getClass())) {
            return;
        }
        String line = MessageText.of(from, to, message);
        boolean isHeartbeat =
                request instanceof AppendEntries append && append.entries().isEmpty();
        boolean isNew = !line.equals(latestMessages.put(List.of(from, to, message.getClass(), isHeartbeat), line));
        boolean isUsual = isHeartbeat && message instanceof Appended;
        if ((isNew && !isUsual) || awaited.contains(request)) {
            add(line);
        }
    }

    @Override
    public void onStep(NodeId node, List<Effect> effects, RaftView view) {
        for (Effect effect : effects) {
            if (effect instanceof Persist write && write.truncateFrom() > 0) {
                add(node + " removes its entries from " + write.truncateFrom() + " on");
            }
            if (effect instanceof Persist write && write.adoption() != null) {
                add(node + " adopts the snapshot up to "
                        + write.adoption().snapshot().lastIncluded());
            }
            if (effect instanceof RoundBegun) {
                askedInRound.removeIf(way -> way.get(0).equals(node));
            }
        }
        Role before = roles.put(node, view.role());
        if (before == Role.FOLLOWER && view.role() != before) {
            // It missed the leader, so what the leader repeats is new to it.
            latestMessages.keySet().removeIf(message -> message.contains(node));
        }
        if (before != null && before != view.role()) {
            add(node + " becomes " + view.role().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
    }
}
