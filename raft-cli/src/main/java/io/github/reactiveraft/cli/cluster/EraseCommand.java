package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.api.host.internal.ClusterErasure.Scope;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "erase",
        description = "Rids all members and hosts of data that was removed or overwritten before,"
                + " and says what may still hold copies.")
public final class EraseCommand extends ConnectedCommand {

    private final Map<String, RaftClient<?, ?, ?>> clients = new ConcurrentHashMap<>();

    /** Of the groups that have answered, from before any of them has erased. */
    private final Map<String, ClusterReport.Group> reports = new LinkedHashMap<>();

    private final SortedSet<String> failed = new TreeSet<>();

    /** Why the hosts cannot be asked. */
    private RaftException.@Nullable Denied denied;

    /** @param problems why the member has not erased everything, and what to do */
    private record Result(
            String group,
            String member,
            boolean erased,
            @Nullable Long index,
            List<String> problems) {}

    @Override
    protected int run() {
        int exitCode = isGroupGiven()
                ? onHosts(this::eraseNamed, this::hasNoHostsToAsk).orElseGet(this::eraseMembers)
                : withAllGroups(hosts -> erase(
                        hosts,
                        List.copyOf(hosts.placement().groups().keySet()),
                        hosts.hasCatalog() ? Scope.CLUSTER : Scope.MEMBERS));
        if (exitCode != ExitCodes.DONE) {
            String where = failed.isEmpty() ? "everywhere" : "on " + String.join(", ", failed);
            tell("Removed data is not erased " + where + ": remove the causes above, and repeat this command");
        }
        return exitCode;
    }

    private boolean hasNoHostsToAsk(RaftException failure) {
        denied = failure instanceof RaftException.Denied refusal ? refusal : null;
        return denied != null || isOfSingleNodes(failure);
    }

    private int eraseMembers() {
        int exitCode = connected(ANY_BYTES, client -> erase(group -> client, List.of(group()), Scope.MEMBERS));
        if (denied == null) {
            return exitCode;
        }
        report(denied, "Hosts that a replica has left cannot be asked. " + denied.getMessage());
        return ExitCodes.DENIED;
    }

    private int eraseNamed(Hosts hosts) {
        List<String> shards = hosts.placement().groups().values().stream()
                .map(GroupStatus::spec)
                .filter(spec -> spec.name().equals(group()) && spec.shards() > 1)
                .limit(1)
                .flatMap(spec -> spec.groupNames().stream())
                .toList();
        if (!shards.isEmpty()) {
            return erase(hosts, shards, Scope.HOSTS);
        }
        return connected(ANY_BYTES, client -> {
            await(client.admin().members());
            String name = nameOf(clusterIdOf(client), hosts);
            clients.put(name, client);
            return erase(hosts, List.of(name), Scope.HOSTS);
        });
    }

    /** The hosts know the main group by its own name. */
    private String nameOf(@Nullable String clusterId, Hosts hosts) {
        return hosts.placement().groups().values().stream()
                .filter(group -> group.clusterId()
                        .filter(id -> id.toString().equals(clusterId))
                        .isPresent())
                .map(group -> group.id().name())
                .findFirst()
                .orElse(group());
    }

    private int erase(Hosts hosts, List<String> groups, Scope scope) {
        clients.put(HostAdmin.CATALOG_GROUP, hosts.members());
        return erase(
                group -> clients.computeIfAbsent(group, name -> hosts.client().group(name, ANY_BYTES)), groups, scope);
    }

    private int erase(Function<String, RaftClient<?, ?, ?>> clientOf, List<String> groups, Scope scope) {
        int exitCode = withEach(groups, group -> {
            RaftClient<?, ?, ?> client = clientOf.apply(group);
            reports.put(
                    group,
                    reportOf(client, await(ClusterErasure.members(client.admin())))
                            .groups()
                            .get(0));
            return ExitCodes.DONE;
        });
        for (ClusterErasure.Step step : ClusterErasure.of(
                        group -> clientOf.apply(group).admin(), List.copyOf(reports.keySet()), scope)
                .toIterable()) {
            exitCode = Math.max(exitCode, print(step));
        }
        RemainingCopy.OUTSIDE.forEach(this::print);
        return exitCode;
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
            // Standard output has one line for each member of a group, and for each failure.
            tell(text);
        } else {
            print(result, PrintableText.of(text));
        }
        if (result.erased()) {
            return ExitCodes.DONE;
        }
        failed.add(member);
        RaftException failure = answer.failure();
        return failure == null ? ExitCodes.REFUSED : exitCode(failure);
    }

    private boolean isOfHosts(String group) {
        return group.equals(HostAdmin.CATALOG_GROUP) && !reports.containsKey(group);
    }

    private String label(String group) {
        return isOfHosts(group) ? "Hosts: " : group + ": ";
    }

    private void print(RemainingCopy copy) {
        print(copy, PrintableText.of(copy.sentence()));
    }
}
