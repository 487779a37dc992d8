package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What clients and members tell each other about the members: text, so that people can read it, too. See
 * {@code docs/reference/protocol.md}. All methods that read throw {@link IllegalArgumentException} if the text is
 * malformed.
 */
public final class MembersTextCodec {

    /** Of wanted members: names and addresses take less. */
    static final int MAX_BYTES = 128 * 1024;

    private static final String VOTER = "voter";
    private static final String LEARNER = "learner";
    /** A voter that is preferred as the leader. */
    private static final String PREFERRED = "preferred";

    /** In characters; the rest would tell nobody more. */
    private static final int MAX_SENTENCE_LENGTH = 2_000;

    private MembersTextCodec() {}

    public static Bytes bytes(String text) {
        return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    public static String text(Bytes bytes) {
        return StandardCharsets.UTF_8.decode(bytes.buffer()).toString();
    }

    /** Throws {@link IllegalArgumentException} if an address or the number of members is not valid. */
    public static String of(Members members) {
        StringBuilder text = new StringBuilder(Long.toString(members.version()));
        SortedSet<NodeId> all = new TreeSet<>(members.voters());
        all.addAll(members.learners());
        requireCount(all.size());
        for (NodeId member : all) {
            String address = new Member(members.addresses().getOrDefault(member, ""), 0).address();
            text.append('\n')
                    .append(member)
                    .append(' ')
                    .append(role(members, member))
                    .append(address.isEmpty() ? "" : " ")
                    .append(address);
        }
        return text.toString();
    }

    private static String role(Members members, NodeId member) {
        if (members.preferred().contains(member)) {
            return PREFERRED;
        }
        return members.voters().contains(member) ? VOTER : LEARNER;
    }

    private static void requireCount(int count) {
        if (count > Membership.MAX_MEMBERS) {
            throw new IllegalArgumentException(
                    "A cluster takes up to " + Membership.MAX_MEMBERS + " members, but these are " + count);
        }
    }

    public static Members members(String text) {
        String[] lines = text.split("\n", Membership.MAX_MEMBERS + 2);
        requireCount(lines.length - 1);
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedSet<NodeId> learners = new TreeSet<>();
        SortedSet<NodeId> preferred = new TreeSet<>();
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (String line : Arrays.asList(lines).subList(1, lines.length)) {
            String[] words = line.split(" ", 3);
            NodeId member = NodeId.of(words[0]);
            String role = words.length < 2 ? "" : words[1];
            if (!List.of(VOTER, LEARNER, PREFERRED).contains(role)) {
                throw new IllegalArgumentException(member + " must be " + VOTER + ", " + PREFERRED + " or " + LEARNER);
            }
            if (role.equals(PREFERRED)) {
                preferred.add(member);
            }
            if (!(role.equals(LEARNER) ? learners : voters).add(member)) {
                throw new IllegalArgumentException(member + " is named twice");
            }
            if (words.length == 3) {
                addresses.put(member, new Member(words[2], 0).address());
            }
        }
        return new Members(voters, learners, preferred, addresses, Long.parseLong(lines[0]));
    }

    public static String of(MemberStep step) {
        return step.member() + " " + step.kind() + " " + step.percent();
    }

    /** Null for a kind of step that only a later release knows. */
    public static @Nullable MemberStep step(String text) {
        String[] words = words(text, " ", 3);
        return Arrays.stream(MemberStep.Kind.values())
                .filter(kind -> kind.name().equals(words[1]))
                .findFirst()
                .map(kind -> new MemberStep(NodeId.of(words[0]), kind, Integer.parseInt(words[2])))
                .orElse(null);
    }

    public static String of(List<PlannedStep> steps) {
        return steps.stream()
                .map(step -> step.failures() + " " + step.description())
                .collect(Collectors.joining("\n"));
    }

    public static List<PlannedStep> plan(String text) {
        return text.lines()
                .map(line -> words(line, " ", 2))
                .map(words -> new PlannedStep(words[1], Integer.parseInt(words[0])))
                .toList();
    }

    /** The diagnosis, then a line for each member. */
    public static String of(Diagnosis diagnosis, List<MemberStatus> members) {
        StringBuilder text = new StringBuilder();
        text.append(diagnosis.cause()).append('\t');
        text.append(diagnosis.members().stream().map(NodeId::value).collect(Collectors.joining(",")));
        text.append('\t').append(sentence(diagnosis.sentence()));
        members.forEach(member -> text.append('\n').append(of(member)));
        return text.toString();
    }

    private static String of(MemberStatus member) {
        String status = member.status()
                .map(now -> String.join(
                        "\t",
                        now.role().name(),
                        Long.toString(now.term()),
                        now.leader().map(NodeId::value).orElse(""),
                        Long.toString(now.lastIndex()),
                        Long.toString(now.commitIndex()),
                        Long.toString(now.lastApplied()),
                        now.storage().name()))
                .orElse("\t\t\t\t\t\t");
        return member.node() + "\t" + status + "\t" + sentence(member.address()) + "\t"
                + sentence(member.problem().orElse(""));
    }

    private static String sentence(String text) {
        return text.substring(0, Math.min(text.length(), MAX_SENTENCE_LENGTH)).replaceAll("\\p{Cntrl}", " ");
    }

    public static Diagnosis diagnosis(String text) {
        String[] fields = words(text.lines().findFirst().orElse(""), "\t", 3);
        Diagnosis.Cause cause = Arrays.stream(Diagnosis.Cause.values())
                .filter(known -> known.name().equals(fields[0]))
                .findFirst()
                .orElse(Diagnosis.Cause.UNEXPLAINED);
        List<NodeId> members = Arrays.stream(fields[1].split(","))
                .filter(name -> !name.isEmpty())
                .map(NodeId::of)
                .toList();
        return new Diagnosis(cause, members, fields[2]);
    }

    public static List<MemberStatus> statuses(String text) {
        return text.lines().skip(1).map(line -> status(words(line, "\t", 10))).toList();
    }

    private static MemberStatus status(String[] fields) {
        NodeId node = NodeId.of(fields[0]);
        Optional<RaftStatus> status = fields[1].isEmpty()
                ? Optional.empty()
                : Optional.of(new RaftStatus(
                        node,
                        Role.valueOf(fields[1]),
                        Long.parseLong(fields[2]),
                        fields[3].isEmpty() ? Optional.empty() : Optional.of(NodeId.of(fields[3])),
                        Long.parseLong(fields[4]),
                        Long.parseLong(fields[5]),
                        Long.parseLong(fields[6]),
                        StorageHealth.valueOf(fields[7])));
        return new MemberStatus(node, fields[8], status, Optional.of(fields[9]).filter(problem -> !problem.isEmpty()));
    }

    private static String[] words(String text, String separator, int count) {
        String[] words = text.split(separator, count);
        if (words.length != count) {
            throw new IllegalArgumentException("Not " + count + " words: " + text);
        }
        return words;
    }
}
