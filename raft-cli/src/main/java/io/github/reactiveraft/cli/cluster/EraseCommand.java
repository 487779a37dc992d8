package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "erase",
        description = "Rids all members and hosts of data that was removed or overwritten before,"
                + " and says what may still hold copies.")
public final class EraseCommand extends ConnectedCommand {

    private final Map<String, Integer> exitCodes = new TreeMap<>();

    /** The members that have not erased, by their groups. */
    private final Map<String, List<String>> failed = new TreeMap<>();

    private boolean hasConsumers;

    /** @param problems why the member has not erased everything, and what to do */
    private record Result(
            String group,
            String member,
            boolean erased,
            @Nullable Long index,
            List<String> problems) {}

    @Override
    protected int run() {
        int exitCode = isGroupGiven() ? eraseNamed() : withAllGroups(this::eraseAll);
        if (hasConsumers && exitCodes.size() > 1) {
            print(RemainingCopy.PASSED_ON);
        }
        RemainingCopy.OUTSIDE.forEach(this::print);
        if (exitCode != ExitCodes.DONE) {
            List<String> members = failed.values().stream()
                    .flatMap(List::stream)
                    .distinct()
                    .sorted()
                    .toList();
            String where = members.isEmpty() ? "everywhere" : "on " + String.join(", ", members);
            tell("Removed data is not erased " + where + ": remove the causes above, and repeat this command");
        }
        return exitCode;
    }

    private int eraseNamed() {
        List<String> shards = shardsOfGroup();
        for (String group : shards.isEmpty() ? List.of(group()) : shards) {
            attempt(group, name -> connected(name, ANY_BYTES, client -> erase(name, client)));
        }
        return highestExitCode();
    }

    private int eraseAll(Hosts hosts) {
        Placement listed = hosts.hasCatalog() ? latestPlacement(hosts) : hosts.placement();
        eraseGroups(hosts, listed.groups().keySet());
        if (hosts.hasCatalog()) {
            if (highestExitCode() != ExitCodes.DONE) {
                onlyIn(listed, latestPlacement(hosts)).forEach(this::leaveToTheHosts);
            }
            eraseHosts(hosts);
            if (highestExitCode() == ExitCodes.DONE) {
                eraseNewGroups(hosts, listed);
            }
        }
        return highestExitCode();
    }

    /** A new group may have taken over a directory before its host has looked for stray ones. */
    private void eraseNewGroups(Hosts hosts, Placement listed) {
        Placement after = latestPlacement(hosts);
        // A group that was deleted before its turn has not told whether it had consumers.
        hasConsumers |= !onlyIn(listed, after).isEmpty();
        List<String> created = onlyIn(after, listed);
        eraseGroups(hosts, created);
        Placement last = created.isEmpty() ? after : latestPlacement(hosts);
        List<String> deleted = onlyIn(after, last);
        if (!deleted.isEmpty()) {
            // A result may be that of a successor with the same name, which gets no further turn.
            deleted.stream().filter(name -> !last.groups().containsKey(name)).forEach(this::leaveToTheHosts);
            hasConsumers = true;
            eraseHosts(hosts);
        }
    }

    private void eraseGroups(Hosts hosts, Collection<String> groups) {
        groups.forEach(group ->
                attempt(group, name -> erase(name, hosts.client().group(name, ANY_BYTES))));
    }

    private void eraseHosts(Hosts hosts) {
        attempt(HostAdmin.CATALOG_GROUP, name -> erase(name, hosts.members()));
    }

    /** If the catalog has no leader, the command fails, but the groups that are known are still erased. */
    private Placement latestPlacement(Hosts hosts) {
        try {
            return await(ClusterErasure.latestPlacement(hosts.admin()));
        } catch (RaftException failure) {
            report(failure, label(HostAdmin.CATALOG_GROUP) + failure.getMessage());
            exitCodes.merge(HostAdmin.CATALOG_GROUP, exitCode(failure), Math::max);
            return hosts.placement();
        }
    }

    /** The names of the groups that the other placement lacks, or has with another id. */
    private static List<String> onlyIn(Placement placement, Placement other) {
        Set<GroupId> others =
                other.groups().values().stream().map(GroupStatus::id).collect(Collectors.toSet());
        return placement.groups().values().stream()
                .map(GroupStatus::id)
                .filter(id -> !others.contains(id))
                .map(GroupId::name)
                .toList();
    }

    private void leaveToTheHosts(String group) {
        tell(label(group) + "it was deleted meanwhile, so the hosts erase it");
        exitCodes.remove(group);
        failed.remove(group);
    }

    private void attempt(String group, ToIntFunction<String> work) {
        int exitCode;
        try {
            exitCode = work.applyAsInt(group);
        } catch (RaftException failure) {
            report(failure, (group.equals(group()) ? "" : label(group)) + failure.getMessage());
            if (isOfHosts(group) && failure instanceof RaftException.Denied) {
                tell("Erasing the groups that were deleted takes ADMIN on " + group
                        + ": ask for that, or name each group with --group");
            }
            exitCode = exitCode(failure);
        }
        exitCodes.merge(group, exitCode, Math::max);
    }

    private int highestExitCode() {
        return exitCodes.values().stream().reduce(ExitCodes.DONE, Math::max);
    }

    private int erase(String group, RaftClient<?, ?, ?> client) {
        return ClusterErasure.of(group, client.admin())
                .toStream()
                .mapToInt(this::print)
                .reduce(ExitCodes.DONE, Math::max);
    }

    /** Returns the exit code that this step causes. */
    private int print(ClusterErasure.Step step) {
        if (step instanceof ClusterErasure.Begun begun) {
            tell(label(begun.group()) + begun.member() + " is erasing");
        } else if (step instanceof ClusterErasure.Answered answer) {
            return print(answer);
        } else if (step instanceof ClusterErasure.Repeated repeated) {
            tell(label(repeated.group()) + "the leader or the members have changed meanwhile");
        } else if (step instanceof ClusterErasure.Aborted aborted) {
            throw aborted.failure();
        } else if (step instanceof ClusterErasure.Ended ended && !isOfHosts(ended.group())) {
            // The first member's files are the oldest, so they may have what the others have dropped since.
            ended.erasures().stream().findFirst().ifPresent(first -> {
                RemainingCopy.inState(ended.group(), first).forEach(this::print);
                hasConsumers |= RemainingCopy.mayHaveConsumers(first);
            });
        }
        return ExitCodes.DONE;
    }

    private int print(ClusterErasure.Answered answer) {
        Erasure erasure = answer.erasure();
        String member = answer.member().value();
        Result result = new Result(
                answer.group(),
                member,
                !answer.hasFailed(),
                erasure == null ? null : erasure.index(),
                answer.problems());
        String outcome = result.erased() ? " has erased its files" : " has NOT erased everything. ";
        String text = label(answer.group()) + member + outcome + String.join(". ", answer.problems());
        if (result.erased() && isOfHosts(answer.group()) && !isJsonWanted()) {
            // Goes to standard error: standard output has lines only for the members of groups, and for failures.
            tell(text);
        } else {
            print(result, PrintableText.of(text));
        }
        if (result.erased()) {
            return ExitCodes.DONE;
        }
        // A leader, whose answer names the members, is not listed as failed: its leftovers may be on other hosts.
        if (erasure == null || erasure.members().isEmpty()) {
            failed.computeIfAbsent(answer.group(), group -> new ArrayList<>()).add(member);
        }
        RaftException failure = answer.failure();
        return failure == null ? ExitCodes.REFUSED : exitCode(failure);
    }

    private boolean isOfHosts(String group) {
        return group.equals(HostAdmin.CATALOG_GROUP) && !isGroupGiven();
    }

    private String label(String group) {
        return isOfHosts(group) ? "Hosts: " : group + ": ";
    }

    private void print(RemainingCopy copy) {
        print(copy, PrintableText.of(copy.sentence()));
    }
}
