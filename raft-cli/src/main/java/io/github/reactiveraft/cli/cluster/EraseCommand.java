package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import reactor.core.publisher.Mono;

@Command(
        name = "erase",
        description = "Rids all members and hosts of data that was removed or overwritten before,"
                + " and says what may still hold copies.")
public final class EraseCommand extends ConnectedCommand {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Map<String, RaftClient<?, ?, ?>> clients = new TreeMap<>();

    /** Of the groups whose leaders have caught up, from before any of them has erased. */
    private final Map<String, ClusterReport.Group> reports = new TreeMap<>();

    private final Map<String, Integer> exitCodes = new TreeMap<>();

    /** The members that have not erased, by their groups. */
    private final Map<String, List<String>> failed = new TreeMap<>();

    /** Returns the exit code of some work with the client of a group. */
    private interface Connection {
        int use(String group, ToIntFunction<RaftClient<?, ?, ?>> work);
    }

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
        erase(
                shards.isEmpty() ? List.of(group()) : shards,
                (name, work) -> connected(name, ANY_BYTES, work::applyAsInt));
        return highestExitCode();
    }

    private int eraseAll(Hosts hosts) {
        Connection connection = (name, work) -> work.applyAsInt(
                clients.computeIfAbsent(name, first -> hosts.client().group(name, ANY_BYTES)));
        Placement listed = hosts.hasCatalog() ? latestPlacement(hosts) : hosts.placement();
        erase(List.copyOf(listed.groups().keySet()), connection);
        if (hosts.hasCatalog()) {
            if (highestExitCode() != ExitCodes.DONE) {
                leaveDeletedGroupsToTheHosts(listed, latestPlacement(hosts));
            }
            attempt(HostAdmin.CATALOG_GROUP, name -> erase(name, hosts.members()));
        }
        return highestExitCode();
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

    private void leaveDeletedGroupsToTheHosts(Placement before, Placement now) {
        before.groups().forEach((name, group) -> {
            GroupStatus present = now.groups().get(name);
            if (present == null || !present.id().equals(group.id())) {
                tell(label(name) + "it was deleted meanwhile, so the hosts erase it");
                exitCodes.remove(name);
                failed.remove(name);
            }
        });
    }

    /** Counts the copies in all groups before it erases any, because a copy may move from one group to another. */
    private void erase(List<String> groups, Connection connection) {
        groups.forEach(group -> attempt(group, name -> connection.use(name, client -> countCopies(name, client))));
        groups.stream()
                .filter(group -> Objects.equals(exitCodes.get(group), ExitCodes.DONE))
                .forEach(group -> attempt(group, name -> connection.use(name, client -> erase(name, client))));
    }

    private void attempt(String group, ToIntFunction<String> work) {
        int exitCode;
        try {
            exitCode = work.applyAsInt(group);
        } catch (RaftException failure) {
            report(failure, (group.equals(group()) ? "" : label(group)) + failure.getMessage());
            exitCode = exitCode(failure);
        }
        exitCodes.merge(group, exitCode, Math::max);
    }

    private int highestExitCode() {
        return exitCodes.values().stream().reduce(ExitCodes.DONE, Math::max);
    }

    /** A new leader may not have applied all acknowledged commands yet, and its figures would lack their copies. */
    private int countCopies(String group, RaftClient<?, ?, ?> client) {
        Mono<List<MemberStatus>> members = ClusterErasure.members(client.admin());
        List<MemberStatus> first = await(members);
        long committed = first.stream()
                .flatMap(member -> member.status().stream())
                .mapToLong(RaftStatus::commitIndex)
                .max()
                .orElse(0);
        await(members.delaySubscription(PAUSE, SharedSchedulers.timers())
                        .repeat()
                        .take(timeout(), SharedSchedulers.timers())
                        .startWith(List.of(first))
                        .filter(now -> now.get(0)
                                .status()
                                .filter(leader -> leader.lastApplied() >= committed)
                                .isPresent())
                        .next()
                        .singleOptional())
                .ifPresent(
                        now -> reports.put(group, reportOf(client, now).groups().get(0)));
        return ExitCodes.DONE;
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
            report(aborted.failure(), label(aborted.group()) + aborted.failure().getMessage());
            return exitCode(aborted.failure());
        } else if (step instanceof ClusterErasure.Ended ended && !isOfHosts(ended.group())) {
            RemainingCopy.inState(ended.group(), ended.erasures(), reports.get(ended.group()))
                    .forEach(this::print);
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
