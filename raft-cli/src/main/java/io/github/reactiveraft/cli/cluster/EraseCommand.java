package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "erase",
        description = "Rids the files of all members of data that was removed or overwritten before,"
                + " and says what may still hold copies.")
public final class EraseCommand extends ConnectedCommand {

    /** How often a group is erased at most while its leader or its members keep changing. */
    private static final int MAX_ROUNDS = 3;

    private final List<Result> failed = new ArrayList<>();

    /** @param problems why the member has not erased everything, and what to do */
    private record Result(
            String group,
            String member,
            boolean erased,
            @Nullable Long index,
            List<String> problems) {}

    /** The members with the leader first, and the leader's term. */
    private record Lineup(List<NodeId> members, long term) {}

    @Override
    protected int run() {
        int exitCode = isGroupGiven()
                ? eraseEach(namedGroups(), name -> connected(name, ANY_BYTES, client -> erase(name, client)))
                : withAllGroups(hosts -> eraseEach(
                        List.copyOf(hosts.placement().groups().keySet()),
                        name -> erase(name, hosts.client().group(name, ANY_BYTES))));
        if (exitCode != ExitCodes.DONE) {
            List<String> members =
                    failed.stream().map(Result::member).distinct().sorted().toList();
            String where = members.isEmpty() ? "everywhere" : "on " + String.join(", ", members);
            tell("Removed data is not erased " + where + ": remove the causes above, and repeat this command");
        }
        return exitCode;
    }

    private List<String> namedGroups() {
        List<String> shards = shardsOfGroup();
        return shards.isEmpty() ? List.of(group()) : shards;
    }

    private int eraseEach(List<String> groups, ToIntFunction<String> work) {
        int exitCode = withEach(groups, work);
        RemainingCopy.OUTSIDE.forEach(this::print);
        return exitCode;
    }

    /**
     * A leader sends its files to members that are behind. So it erases first, and all erase again if another member
     * has led meanwhile.
     */
    private int erase(String group, RaftClient<?, ?, ?> client) {
        RaftAdmin admin = client.admin();
        List<MemberStatus> members = statuses(admin);
        for (int round = 1; round <= MAX_ROUNDS; round++) {
            Lineup before = lineup(members);
            List<Erasure> done = new ArrayList<>();
            int exitCode = ExitCodes.DONE;
            for (MemberStatus member : members) {
                exitCode = Math.max(exitCode, erase(group, admin, member, done));
            }
            members = statuses(admin);
            if (exitCode != ExitCodes.DONE
                    || (before.term() > 0 && lineup(members).equals(before))) {
                RemainingCopy.inState(
                                group, done, reportOf(client, members).groups().get(0))
                        .forEach(this::print);
                return exitCode;
            }
            tell(group + ": the leader or the members have changed meanwhile");
        }
        throw refused("The leader or the members keep changing: wait until that has ended");
    }

    /** The leader comes first. */
    private static List<MemberStatus> statuses(RaftAdmin admin) {
        // Only a leader answers the first question, so this waits for one.
        return await(admin.members().then(admin.memberStatuses())).stream()
                .sorted(Comparator.comparingLong(EraseCommand::ledTerm)
                        .reversed()
                        .thenComparing(MemberStatus::node))
                .toList();
    }

    /** 0 unless it leads. */
    private static long ledTerm(MemberStatus member) {
        return member.status()
                .filter(status -> status.role() == Role.LEADER)
                .map(RaftStatus::term)
                .orElse(0L);
    }

    private static Lineup lineup(List<MemberStatus> members) {
        return new Lineup(members.stream().map(MemberStatus::node).toList(), ledTerm(members.get(0)));
    }

    private int erase(String group, RaftAdmin admin, MemberStatus member, List<Erasure> done) {
        if (!member.isReachable()) {
            print(group, member, null, List.of("It does not answer: start it, or remove it and delete its directory"));
            return ExitCodes.NO_ANSWER;
        }
        tell(group + ": " + member.node() + " is erasing");
        try {
            Erasure erasure = await(admin.erase(member.node()));
            done.add(erasure);
            print(group, member, erasure.index(), erasure.leftovers());
            return erasure.isComplete() ? ExitCodes.DONE : ExitCodes.REFUSED;
        } catch (RaftException.Denied denied) {
            throw denied;
        } catch (RaftException failure) {
            print(group, member, null, List.of(String.valueOf(failure.getMessage())));
            return exitCode(failure);
        }
    }

    private void print(String group, MemberStatus member, @Nullable Long index, List<String> problems) {
        List<String> all = new ArrayList<>(problems);
        if (!problems.isEmpty() && ledTerm(member) > 0) {
            all.add("It leads, so it may send its files to members that have erased theirs");
        }
        Result result = new Result(group, member.node().value(), all.isEmpty(), index, all);
        if (!result.erased()) {
            failed.add(result);
        }
        String outcome = result.erased() ? " has erased its files" : " has NOT erased everything. ";
        print(result, PrintableText.of(group + ": " + member.node() + outcome + String.join(". ", all)));
    }

    private void print(RemainingCopy copy) {
        print(copy, PrintableText.of(copy.sentence()));
    }
}
