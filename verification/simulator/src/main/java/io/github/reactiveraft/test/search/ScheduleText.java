package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Describes the steps of a schedule. Entries are written as {@code term/index}. */
final class ScheduleText {

    private ScheduleText() {}

    static List<String> start(ClusterState cluster) {
        return cluster.members().stream()
                .map(MemberGraph.Vertex::state)
                .map(member -> "    " + member.name() + ": " + String.join(", ", facts(member)))
                .toList();
    }

    /** What happens in a step, and what that changes in the member. */
    static String line(int number, ClusterState before, Step step) {
        String prefix = String.format(Locale.ROOT, "%2d. ", number);
        MemberGraph.Transition transition = step.transition();
        if (transition == null) {
            Message lost = Objects.requireNonNull(step.message()).value();
            return prefix + "A message from " + lost.from() + " to " + lost.to() + " is lost: " + of(lost);
        }
        MemberState member = transition.target().state();
        List<String> changes = facts(member);
        changes.removeAll(
                facts(before.members().get(Names.indexOf(member.name())).state()));
        String action =
                prefix + member.name() + " " + transition.action().text().get();
        return changes.isEmpty() ? action : action + " => " + String.join(", ", changes);
    }

    private static List<String> facts(MemberState member) {
        NodeId votedFor = member.memory().hardState().votedFor();
        List<String> facts = new ArrayList<>();
        facts.add(member.view().role().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        facts.add("term " + member.term() + (votedFor == null ? "" : ", voted for " + votedFor));
        facts.add("log " + entries(member.log(), 0));
        facts.add("commit " + member.view().commitIndex());
        if (member.memory().snapshot() != null) {
            facts.add("snapshot " + member.view().log().base());
        }
        if (member.view().isRecovering()) {
            facts.add("lost entries up to " + member.view().lastKnown());
        }
        return facts;
    }

    static String entry(List<Entry> log, int position) {
        return log.get(position).term() + "/" + (position + 1);
    }

    private static String entries(List<Entry> entries, long after) {
        return IntStream.range(0, entries.size())
                .mapToObj(i -> entries.get(i).term() + "/" + (after + i + 1)
                        + voters(entries.get(i).membership()))
                .collect(Collectors.joining(" ", "[", "]"));
    }

    private static String voters(@Nullable Membership membership) {
        if (membership == null) {
            return "";
        }
        return "(voters " + (membership.isJoint() ? names(membership.outgoing()) + " and " : "")
                + names(membership.voters()) + ")";
    }

    private static String names(Set<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining());
    }

    static String of(Message message) {
        Object body = message instanceof Message.Request request ? request.body() : ((Message.Answer) message).body();
        if (body instanceof RaftRequest.AppendEntries append) {
            return "AppendEntries term " + append.term() + " after " + append.previous() + " "
                    + entries(Entry.decode(append.entries()), append.previous().index()) + " commit "
                    + append.commitIndex();
        }
        if (body instanceof RaftRequest.RequestVote vote) {
            return "RequestVote term " + vote.term() + " last " + vote.lastEntry();
        }
        if (body instanceof RaftRequest.InstallSnapshot install) {
            return "InstallSnapshot term " + install.term() + " up to "
                    + install.snapshot().lastIncluded();
        }
        if (body instanceof RaftResponse.VoteReply vote) {
            return "VoteReply term " + vote.term() + (vote.isGranted() ? " granted" : " denied");
        }
        if (body instanceof RaftResponse.Appended appended) {
            return "Appended term " + appended.term() + " match " + appended.matchIndex();
        }
        return body instanceof RaftResponse.AppendRejected rejected
                ? "AppendRejected term " + rejected.term()
                : body.toString();
    }
}
