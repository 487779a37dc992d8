package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogClient;
import io.github.reactiveraft.api.host.internal.SingleGroupClient;
import io.github.reactiveraft.api.host.internal.SingleGroupReport;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.cli.terminal.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Mono;

/** Connects to one group or to a whole cluster, of single nodes or of hosts, and closes the connection in the end. */
public abstract class ConnectedCommand extends ReportingCommand {

    protected static final Codecs<byte[], byte[], byte[]> ANY_BYTES =
            new AnyBytes(Codec.bytes(), Codec.bytes(), Codec.bytes());

    /** Leaves the bytes of any state machine as they are. */
    private record AnyBytes(Codec<byte[]> commandCodec, Codec<byte[]> queryCodec, Codec<byte[]> resultCodec)
            implements Codecs<byte[], byte[], byte[]> {}

    /** Begins like every other failure in JSON. */
    private record NoAnswer(
            String error, String message, List<ListedProblem> problems, List<ListedProblem> problemDetails) {}

    private record Done(String done, @Nullable String name) {}

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    protected final Duration timeout() {
        return connection.timeout();
    }

    protected final String clusterName() {
        return connection.cluster(program(Terminal.class));
    }

    protected final String group() {
        return connection.group();
    }

    protected final boolean isGroupGiven() {
        return spec.commandLine().getParseResult().hasMatchedOption("--group");
    }

    /** The names of the shards, if --group has the name that they share; otherwise none. */
    protected final List<String> shardsOfGroup() {
        if (group().equals(Hosts.MAIN) || group().contains(".")) {
            return List.of();
        }
        Mono<Placement> placement =
                Mono.usingWhen(connectToHosts(), hosts -> hosts.admin().placement(), HostClient::close);
        // These may be single nodes, or the caller may not list groups. The call itself then says what is wrong.
        return await(placement
                .flatMapIterable(now -> now.groups().values())
                .map(GroupStatus::spec)
                .filter(each -> each.name().equals(group()) && each.shards() > 1)
                .next()
                .map(GroupSpec::groupNames)
                .onErrorComplete(
                        failure -> failure instanceof RaftException.Rejected || failure instanceof RaftException.Fatal)
                .defaultIfEmpty(List.of()));
    }

    /** Returns the exit code of the work. */
    protected final <C, Q, R> int connected(Codecs<C, Q, R> codecs, ToIntFunction<RaftClient<C, Q, R>> work) {
        return connected(group(), codecs, work);
    }

    protected final <C, Q, R> int connected(
            String group, Codecs<C, Q, R> codecs, ToIntFunction<RaftClient<C, Q, R>> work) {
        RaftClient<C, Q, R> client = opened(connection
                .client(codecs, program(Terminal.class), this::warnOnce)
                .group(group)
                .connect());
        try {
            return work.applyAsInt(client);
        } catch (RaftException.Unavailable failure) {
            if (FailureReason.NO_SUCH_GROUP.isReasonOf(failure)) {
                throw noSuchGroup(group, failure);
            }
            throw failure;
        } finally {
            client.close().block();
        }
    }

    /** Works with all groups of the cluster, whether it has hosts or single nodes. */
    protected final int withAllGroups(ToIntFunction<Hosts> work) {
        // Otherwise "groups --seeds TEST delete NAME" would go to the cluster of the environment.
        if (!spec.parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
            throw new IllegalArgumentException("Put all options after '" + spec.qualifiedName() + "'");
        }
        Function<Hosts, Integer> withCatalog = hosts -> {
            if (isGroupGiven()) {
                throw new IllegalArgumentException(
                        "'" + spec.qualifiedName() + "' does not take --group: see its --help");
            }
            return work.applyAsInt(pinned(hosts));
        };
        return onHosts(withCatalog, this::isOfSingleNodes)
                .orElseGet(() -> connected(ANY_BYTES, client -> {
                    HostClient nodes = new SingleGroupClient(client, ANY_BYTES, group(), Hosts.MAIN);
                    Placement placement = await(nodes.admin().placement());
                    return work.applyAsInt(new Hosts(nodes, client, placement, null, clusterIdOf(client)));
                }));
    }

    /**
     * Works with the group that --group names, or else with the main one. If hosts have none, it works with all groups.
     *
     * @param one gets the hosts if the main group is one of theirs
     * @param waitsForCluster whether the work on one group begins even if nobody answers
     */
    protected final int withMainOrAll(
            ToIntFunction<Optional<Hosts>> one, ToIntFunction<Hosts> all, boolean waitsForCluster) {
        return withMainOrAll(one, all, waitsForCluster, Hosts::lacksMain);
    }

    private int withMainOrAll(
            ToIntFunction<Optional<Hosts>> one,
            ToIntFunction<Hosts> all,
            boolean waitsForCluster,
            Predicate<Hosts> lacksMain) {
        if (isGroupGiven()) {
            return one.applyAsInt(Optional.empty());
        }
        return onHosts(
                        hosts -> lacksMain.test(hosts)
                                ? all.applyAsInt(pinned(hosts))
                                : one.applyAsInt(Optional.of(hosts)),
                        // A caller that may not list the groups may still use one.
                        failure -> waitsForCluster || failure instanceof RaftException.Rejected)
                .orElseGet(() -> one.applyAsInt(Optional.empty()));
    }

    /** A probe that has covered a whole cluster of single nodes goes on doing so when they have become hosts. */
    protected final int check(
            ToIntBiFunction<RaftClient<?, ?, ?>, Optional<ClusterReport>> one, ToIntFunction<Hosts> all) {
        return orSeedErrors(() -> withMainOrAll(
                hosts -> {
                    try {
                        return connected(
                                ANY_BYTES, client -> one.applyAsInt(client, hosts.map(found -> await(found.report()))));
                    } catch (RaftException.Unavailable silent) {
                        // A main group that does not answer must not hide the others.
                        int ofOthers = all.applyAsInt(hosts.orElseThrow(() -> silent));
                        tell(String.valueOf(silent.getMessage()));
                        return Math.max(ofOthers, ExitCodes.NO_ANSWER);
                    }
                },
                all,
                false,
                hosts -> await(hosts.showsNoMain())));
    }

    /** For a command that reports on the cluster: if no seed answers, that is its report. */
    protected final int orSeedErrors(IntSupplier work) {
        try {
            return work.getAsInt();
        } catch (RaftException.Unavailable failure) {
            List<ListedProblem> problems =
                    askSeeds(failure).blockOptional().orElseThrow(() -> failure).problems();
            if (isJsonWanted()) {
                print(
                        new NoAnswer(
                                failure.getClass().getSimpleName(),
                                problems.get(0).text(),
                                problems,
                                problems),
                        "");
            }
            ListedProblem.lines(problems).forEach(this::tell);
            return ExitCodes.NO_ANSWER;
        }
    }

    /** See {@link SeedCheck#after}. */
    protected final Mono<ClusterReport> askSeeds(RaftException.Unavailable failure) {
        return seedCheck().after(failure);
    }

    /** For a first question to the cluster; see {@link SeedCheck#guard}. */
    protected final <T> Mono<T> unlessSilent(Mono<T> question) {
        return seedCheck().guard(question);
    }

    private SeedCheck seedCheck() {
        Terminal terminal = program(Terminal.class);
        return new SeedCheck(connection.ofHosts(terminal, this::warnOnce), connection.seeds(terminal), timeout());
    }

    /** The report of one group, from the statuses of its members. */
    protected final ClusterReport reportOf(RaftClient<?, ?, ?> client, List<MemberStatus> members) {
        Placement placement = SingleGroupReport.ofAnswers(group(), members)
                .placement(Optional.empty(), new Diagnosis(Diagnosis.Cause.HEALTHY, List.of(), ""), Optional.empty());
        return await(ClusterReport.ask(client.admin(), placement, null, clusterIdOf(client)));
    }

    public final void tellWarnings(ClusterReport report) {
        ListedProblem.lines(report.warnings()).forEach(this::tell);
    }

    /**
     * Works with one group. If none is named and the cluster has several, it says that it has covered only the main
     * one, and fails.
     */
    protected final int withOneGroup(ToIntFunction<RaftClient<?, ?, byte[]>> work) {
        ToIntFunction<Optional<Hosts>> one =
                hosts -> unlessPartial(hosts, "name the group with --group", connected(ANY_BYTES, work::applyAsInt));
        // A host can have a main group by its own settings, which the catalog does not know.
        return withMainOrAll(one, hosts -> one.applyAsInt(Optional.of(hosts)), true);
    }

    protected final int unlessPartial(Optional<Hosts> hosts, String advice, int exitCode) {
        hosts.ifPresent(found -> tellOfOtherGroups(found, advice));
        return exitCode == ExitCodes.DONE
                        && hosts.filter(found -> found.placement().groups().size() > 1)
                                .isPresent()
                ? ExitCodes.REFUSED
                : exitCode;
    }

    /** Works with each of these groups, also after one has failed, and returns the highest exit code. */
    protected final int withEach(List<String> groups, ToIntFunction<String> work) {
        int exitCode = ExitCodes.DONE;
        for (String name : groups) {
            try {
                exitCode = Math.max(exitCode, work.applyAsInt(name));
            } catch (RaftException failure) {
                report(failure, (groups.size() > 1 ? name + ": " : "") + failure.getMessage());
                exitCode = Math.max(exitCode, exitCode(failure));
            }
        }
        return exitCode;
    }

    private static IllegalArgumentException noSuchGroup(String group, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "These are hosts, and they know no group " + group
                        + ": name a group or shard with --group. A shard is named like orders.0of4. 'raft groups' lists them, and 'raft hosts' shows the hosts",
                cause);
    }

    protected final void tellOfOtherGroups(Hosts hosts, String others) {
        int count = hosts.placement().groups().size();
        if (count > 1) {
            tell("This covers only "
                    + hosts.placement()
                            .mainGroup()
                            .map(main -> main.id().name())
                            .orElse("the main group") + ", one of " + count + " groups: " + others);
        }
    }

    /** Empty if the catalog does not answer for an expected reason. */
    protected final <T> Optional<T> onHosts(Function<Hosts, T> work, Predicate<RaftException> isExpected) {
        HostClient client = opened(connectToHosts());
        try {
            RaftClient<?, ?, ?> catalog = client.group(HostAdmin.CATALOG_GROUP, ANY_BYTES);
            return unlessSilent(catalog.admin().diagnose())
                    .zipWhen(answered -> client.admin().placement())
                    .onErrorComplete(failure -> failure instanceof RaftException known && isExpected.test(known))
                    .blockOptional()
                    .map(now -> work.apply(new Hosts(client, catalog, now.getT2(), now.getT1(), clusterIdOf(catalog))));
        } finally {
            if (client instanceof CatalogClient operator) {
                operator.endSession().block();
            }
            client.close().block();
        }
    }

    private Mono<HostClient> connectToHosts() {
        return connection.ofHosts(program(Terminal.class), this::warnOnce).connectToHosts();
    }

    /** A seed of another cluster refuses too, and must not make the main group of hosts pass for all of them. */
    protected final boolean isOfSingleNodes(RaftException failure) {
        return failure instanceof RaftException.Rejected
                && !(failure instanceof RaftException.Denied)
                && !FailureReason.OTHER_CLUSTER_NAME.isReasonOf(failure);
    }

    protected final Hosts pinned(Hosts hosts) {
        Optional<String> wanted = connection.clusterId(program(Terminal.class)).map(ClusterId::toString);
        if (wanted.isPresent() && !wanted.get().equals(hosts.clusterId())) {
            throw refused("These hosts have the cluster id " + hosts.clusterId() + ", not " + wanted.get()
                    + ": check --seeds and --cluster-id");
        }
        return hosts;
    }

    private void warnOnce(String warning) {
        if (warnings.add(warning)) {
            tell(warning);
        }
    }

    private static <T> T opened(Mono<T> connection) {
        return await(connection.onErrorMap(
                RaftException.Fatal.class, unusable -> new IllegalArgumentException(unusable.getMessage(), unusable)));
    }

    /** The id of the cluster that has answered the client; null if it has none, or no member has answered. */
    protected static @Nullable String clusterIdOf(RaftClient<?, ?, ?> client) {
        return await(Hosts.idOf(client)).orElse(null);
    }

    /** The id comes last, so that the lines before it stay where scripts expect them. */
    protected static String withClusterId(String text, @Nullable String id) {
        return id == null ? text : text + System.lineSeparator() + "Cluster id: " + id;
    }

    protected static RaftException refused(String reason) {
        return new RaftException.Rejected(reason, null);
    }

    protected final int done(@Nullable String name, String text) {
        print(new Done(spec.name(), name), text);
        return ExitCodes.DONE;
    }
}
