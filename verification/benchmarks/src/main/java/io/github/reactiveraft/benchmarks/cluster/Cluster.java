package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.LoadMain;
import io.github.reactiveraft.benchmarks.probe.LoadResult;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.probe.LockLoad;
import io.github.reactiveraft.benchmarks.probe.LockMain;
import io.github.reactiveraft.benchmarks.probe.MemberMain;
import io.github.reactiveraft.benchmarks.probe.Mode;
import io.github.reactiveraft.benchmarks.probe.Words;
import io.github.reactiveraft.benchmarks.system.Ballast;
import io.github.reactiveraft.benchmarks.system.ClientSpec;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import io.github.reactiveraft.benchmarks.system.Operation;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.CleanupHook;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.processes.LinuxMetrics;
import io.github.reactiveraft.processes.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Some members and a client, each in its own process. For one thread at a time. */
public final class Cluster implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /** For locks, each call in flight has a client of its own, and a busy cluster admits those one by one. */
    private static final Duration CONNECT_TIME = Duration.ofMillis(200);

    /** The additional time for a load's last calls, or for noticing a stall. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(60);

    private static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(3);

    private final ClusterSpec spec;
    private final Path directory;
    private final List<String> addresses;
    private final List<MeasuredProcess> members = new ArrayList<>();
    private final MeasuredProcess client;
    /** The members that are killed now. */
    private final Set<Integer> down = new HashSet<>();

    private Cluster(ClusterSpec spec, Path directory, Class<?> clientMain) {
        this.spec = spec;
        this.directory = directory;
        this.addresses = FreePorts.find(spec.memberCount()).stream()
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.toCollection(ArrayList::new));
        for (int i = 0; i < spec.memberCount(); i++) {
            members.add(startMember(i));
        }
        members.forEach(member -> member.await("ready", START_TIMEOUT));
        this.client = startClient(clientMain);
    }

    /**
     * Starts a cluster and waits until it has executed a command.
     *
     * @throws IllegalStateException if that fails; everything is cleaned up then
     */
    public static Cluster start(ClusterSpec spec) {
        return start(spec, LoadMain.class);
    }

    /** Likewise for a lock service, with a client for each call in flight. Its only load is {@link #locks}. */
    public static Cluster startForLocks(ClusterSpec spec) {
        return start(spec, LockMain.class);
    }

    private static Cluster start(ClusterSpec spec, Class<?> clientMain) {
        try {
            Files.createDirectories(spec.directory());
            Path directory = Files.createTempDirectory(spec.directory(), "benchmark-" + spec.system() + "-");
            CleanupHook.add(directory);
            return start(spec, directory, clientMain);
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot create a directory in " + spec.directory(), refused);
        }
    }

    private static Cluster start(ClusterSpec spec, Path directory, Class<?> clientMain) {
        try {
            Cluster cluster = new Cluster(spec, directory, clientMain);
            cluster.leader();
            cluster.awaitFirst();
            return cluster;
        } catch (IllegalStateException failure) {
            CleanupHook.cleanUp(directory);
            throw failure;
        }
    }

    private MeasuredProcess startMember(int number, String... options) {
        String name = "n" + (number + 1);
        Path data = directory.resolve(name).resolve("data");
        try {
            Files.createDirectories(data);
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        MemberSpec member = new MemberSpec(
                number,
                addresses,
                data,
                spec.isDurable(),
                spec.electionTimeout(),
                spec.snapshotEntries(),
                new Ballast(spec.ballastMib()));
        return start(
                name, MemberMain.class, MemberMain.arguments(ClassPaths.nameWithin(spec.system()), member), options);
    }

    private MeasuredProcess startClient(Class<?> main) {
        ClientSpec connecting = new ClientSpec(addresses, spec.inFlight());
        MeasuredProcess started =
                start("client", main, LoadMain.arguments(ClassPaths.nameWithin(spec.system()), connecting));
        started.await("ready", START_TIMEOUT);
        return started;
    }

    private MeasuredProcess start(String name, Class<?> main, Words arguments, String... options) {
        return MeasuredProcess.start(name, directory.resolve(name), spec.command(main, arguments, options));
    }

    /** Waits until a command is done, and returns that time, by {@link System#nanoTime}. */
    public long awaitFirst() {
        LoadSpec one = LoadSpec.closed(Mode.WRITE, Long.BYTES, 1, Duration.ZERO, START_TIMEOUT)
                .withPause(PAUSE);
        return client.ask(
                        one.words("first"),
                        "first",
                        START_TIMEOUT.plus(EXTRA_TIME).plus(CONNECT_TIME.multipliedBy(spec.inFlight())))
                .number("at");
    }

    /** The leader's number; waits until there is one. */
    public int leader() {
        long begunAt = System.nanoTime();
        do {
            for (int i = 0; i < spec.memberCount(); i++) {
                if (isLeader(i)) {
                    return i;
                }
            }
            Pause.of(PAUSE);
        } while (System.nanoTime() - begunAt < START_TIMEOUT.toNanos());
        throw new IllegalStateException("No member leads");
    }

    private boolean isLeader(int member) {
        return !down.contains(member)
                && Boolean.parseBoolean(members.get(member)
                        .ask(Words.of("leader?"), "leader", ANSWER_TIMEOUT)
                        .text("is"));
    }

    /** The result of a load and its costs. */
    public record Measured(LoadResult result, Reading cost) {}

    /** Runs a load from the client. */
    public Measured load(LoadSpec load) {
        return load(client, load, true);
    }

    /** Runs a load within a member, which answers no other questions meanwhile. */
    public Measured loadEmbedded(int member, LoadSpec load) {
        return load(members.get(member), load, false);
    }

    private Measured load(MeasuredProcess caller, LoadSpec load, boolean areMembersFree) {
        caller.send(load.words("load").line());
        caller.await("begun", load.warmUp().plus(EXTRA_TIME));
        Reading before = reading(areMembersFree);
        caller.await("ended", load.time().plus(EXTRA_TIME));
        Reading after = reading(areMembersFree);
        LoadResult result = LoadResult.of(caller.await("result", EXTRA_TIME));
        return new Measured(result, after.since(before));
    }

    /** The client's answer to a load of locks, and its costs. */
    public record MeasuredLocks(Words result, Reading cost) {}

    /** Takes locks and gives them back; throws if a call fails or two clients hold the same lock. */
    public MeasuredLocks locks(LockLoad load, Duration timeout) {
        Reading before = reading(false);
        Words result = client.ask(load.words(), "result", timeout);
        return new MeasuredLocks(result, reading(false).since(before));
    }

    private Reading reading(boolean areMembersFree) {
        List<Words> costs = areMembersFree
                ? IntStream.range(0, members.size())
                        .filter(number -> !down.contains(number))
                        .mapToObj(number -> members.get(number).ask(Words.of("cost?"), "cost", ANSWER_TIMEOUT))
                        .toList()
                : List.of();
        return Reading.now(servers(), client.process(), sum(costs, "forces"), sum(costs, "allocated"));
    }

    /** Negative if a member does not know its part. */
    private static long sum(List<Words> costs, String name) {
        long[] each = costs.stream().mapToLong(cost -> cost.number(name)).toArray();
        return each.length == 0 || Arrays.stream(each).anyMatch(one -> one < 0)
                ? -1
                : Arrays.stream(each).sum();
    }

    private List<ChildProcess> servers() {
        return members.stream().map(MeasuredProcess::process).toList();
    }

    /** The members and the client. */
    public List<ChildProcess> processes() {
        return Stream.concat(servers().stream(), Stream.of(client.process())).toList();
    }

    /** The processor time of the JIT compilers in members and client. */
    public Duration compilerTime() {
        return processes().stream().map(ChildProcess::compilerTime).reduce(Duration.ZERO, Duration::plus);
    }

    /** The peak memory of any member. */
    public long peakMemoryBytes() {
        return servers().stream().mapToLong(ChildProcess::peakMemoryBytes).max().orElse(0);
    }

    /**
     * The last entry that a member has applied, as its system counts.
     *
     * @throws IllegalStateException if the system does not report it
     */
    public long applied(int member) {
        long index = members.get(member)
                .ask(Words.of("applied?"), "applied", ANSWER_TIMEOUT)
                .number("index");
        if (index < 0) {
            throw new IllegalStateException(spec.system() + " does not report how far a member has applied the log");
        }
        return index;
    }

    /** The used heap of a member after a garbage collection. */
    public long heapBytes(int member) {
        return members.get(member)
                .ask(Words.of("heap?"), "heap", ANSWER_TIMEOUT)
                .number("used");
    }

    /**
     * The time to force a few bytes to the members' disk, in microseconds; to be measured while the members are idle.
     */
    public double forceMicros() {
        return DiskProbe.forceMicros(directory);
    }

    /** The bytes sent over the loopback interface by all processes. */
    public static long loopbackBytes() {
        return LinuxMetrics.loopbackBytes();
    }

    /** The number of members. */
    public int memberCount() {
        return spec.memberCount();
    }

    /** Adds this many watches of all changes in the client. */
    public void watch(int count) {
        client.ask(Words.of("watch").with("count", count), "watching", ANSWER_TIMEOUT);
    }

    /** Connects more clients in the client's process; each executes one command and then stays idle. */
    public void connectMore(int count) {
        client.ask(Words.of("connect").with("count", count), "connected", ANSWER_TIMEOUT.plus(EXTRA_TIME));
    }

    /** Starts a background load, which runs until the client ends. */
    public void beginLoad(LoadSpec load) {
        client.ask(load.words("begin"), "begun", ANSWER_TIMEOUT);
    }

    /**
     * The time at which the first call of the background load was done that began after a given time; both by
     * {@link System#nanoTime}.
     */
    public long doneAt(long after, Duration timeout) {
        Words question = Words.of("done?").with("after", after).with("patience", timeout.toMillis());
        return client.ask(question, "done", timeout.plus(ANSWER_TIMEOUT)).number("at");
    }

    /** Kills the client, and with it the background load. */
    public void killClient() {
        client.close();
    }

    /** Kills a member, like {@code kill -9}, and waits until it has ended. */
    public void kill(int member) {
        down.add(member);
        members.get(member).close();
    }

    /**
     * Suspends a member, like {@code kill -STOP}. For the others, that is much like an unreachable host: no answers
     * come, and no connection is closed. Only its kernel still accepts data.
     *
     * @return the time of that, by {@link System#nanoTime}
     */
    public long freeze(int member) {
        return members.get(member).process().pause();
    }

    /** Lets a suspended member go on. */
    public void resume(int member) {
        members.get(member).process().resume();
    }

    /** Runs an action, and returns the latencies of the calls of the background load that were due meanwhile. */
    public Words during(Runnable action) {
        client.ask(Words.of("open"), "opened", ANSWER_TIMEOUT);
        action.run();
        return client.ask(Words.of("close"), "window", OPERATION_TIMEOUT);
    }

    /** The bytes that a member has written to disk. */
    public long writtenBytes(int member) {
        return members.get(member).process().writtenBytes();
    }

    /** Starts a node of ours that waits to be added, and returns its number. */
    public int startJoining() {
        int number = members.size();
        addresses.add("127.0.0.1:" + FreePorts.find(1).get(0));
        members.add(startMember(number, "-Dbenchmark.joining=true"));
        members.get(number).await("ready", START_TIMEOUT);
        return number;
    }

    /** Has a member add such a node as a learner, and returns the number of learners. */
    public long addLearner(int member, int learner) {
        return operate(member, Operation.ADD_LEARNER, "n" + (learner + 1) + "@" + addresses.get(learner));
    }

    /** Runs an operation on a member, and waits for its answer. */
    public long operate(int member, Operation operation) {
        return operate(member, operation, "");
    }

    private long operate(int member, Operation operation, String argument) {
        Words question = Words.of("operate").with("operation", operation).with("argument", argument);
        return members.get(member).ask(question, "operated", OPERATION_TIMEOUT).number("answer");
    }

    /** Restarts a killed member and waits until it is ready. The options of java replace those of the cluster. */
    public void restart(int member, String... options) {
        MeasuredProcess again = startMember(member, options);
        members.set(member, again);
        again.await("ready", START_TIMEOUT);
        down.remove(member);
    }

    /** Restarts all members at the same time, after all were killed. */
    public void restartAll() {
        for (int i = 0; i < spec.memberCount(); i++) {
            members.set(i, startMember(i));
        }
        members.forEach(member -> member.await("ready", START_TIMEOUT));
        down.clear();
    }

    @Override
    public void close() {
        client.close();
        members.forEach(MeasuredProcess::close);
        CleanupHook.delete(directory);
    }
}
