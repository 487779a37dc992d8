package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.LoadMain;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.probe.LockLoad;
import io.github.reactiveraft.benchmarks.probe.MemberMain;
import io.github.reactiveraft.benchmarks.probe.Words;
import io.github.reactiveraft.benchmarks.system.Operation;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.CleanupHook;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.processes.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The harness of all benchmarks: members or hosts and their clients, each in its own process. For one thread at a time.
 * A wait that exceeds the timeout throws {@link IllegalStateException}; the cluster can only be closed then.
 */
public final class Cluster implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration FILL_ROUND = Duration.ofSeconds(2);
    private static final int MAX_FAILED_ROUNDS = 10;
    private static final Duration LOCKS_TIME = Duration.ofMinutes(5);

    private final ClusterSpec spec;
    private final Path directory;

    /** Where others reach the members: at their relays, if there are any. */
    private final List<String> addresses = new ArrayList<>();

    /** Where the members listen. */
    private final List<Integer> ports = new ArrayList<>();

    private final List<Relay> relays = new ArrayList<>();

    /** The members that run, by their numbers. */
    private final SortedMap<Integer, MeasuredProcess> members = new TreeMap<>();

    private final List<Client> clients = new ArrayList<>();

    private Cluster(ClusterSpec spec) {
        this.spec = spec;
        try {
            this.directory = Files.createTempDirectory(
                    Files.createDirectories(spec.directory()), "benchmark-" + spec.system() + "-");
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot create a directory in " + spec.directory(), refused);
        }
        CleanupHook.add(directory);
    }

    /** Starts the members and a client, and waits for a first command. Hosts have no groups yet: see {@link Groups}. */
    public static Cluster start(ClusterSpec spec) {
        Cluster cluster = new Cluster(spec);
        try {
            cluster.startMembers(spec.memberCount());
            cluster.startClient();
            if (!spec.system().endsWith(Systems.GROUPS)) {
                cluster.leader();
                cluster.client().awaitFirst();
            }
            return cluster;
        } catch (RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    /** Starts more members, and returns the number of the first. All but the initial ones wait to be added. */
    public int startMembers(int count) {
        int first = addresses.size();
        boolean isDirect = spec.network().isDirect();
        List<Integer> free = FreePorts.find(isDirect ? count : 2 * count);
        for (int i = 0; i < count; i++) {
            int port = free.get(i);
            ports.add(port);
            addresses.add("127.0.0.1:" + (isDirect ? port : startRelay(free.get(count + i), port)));
        }
        start(IntStream.range(first, first + count));
        return first;
    }

    private int startRelay(int port, int memberPort) {
        Relay relay = Relay.start(spec.network(), port, memberPort);
        relays.add(relay);
        return relay.port();
    }

    /** Restarts killed members at the same time, and waits until they listen. */
    public void restart(int... numbers) {
        start(IntStream.of(numbers));
    }

    private void start(IntStream numbers) {
        List<MeasuredProcess> started = numbers.mapToObj(this::startMember).toList();
        started.forEach(member -> member.await("ready"));
    }

    private MeasuredProcess startMember(int number) {
        try {
            Files.createDirectories(dataOf(number));
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        List<String> command = spec.withJavaOption("-Dbenchmark.joining=" + (number >= spec.memberCount()))
                .command(
                        MemberMain.class,
                        addresses,
                        "number=" + number,
                        "port=" + ports.get(number),
                        "directory=" + dataOf(number));
        MeasuredProcess started = startProcess(name(number), command);
        members.put(number, started);
        return started;
    }

    /** Starts another client. */
    public Client startClient() {
        MeasuredProcess process =
                startProcess("client" + (clients.size() + 1), spec.command(LoadMain.class, addresses));
        Client client = new Client(process, spec.timeout());
        clients.add(client);
        process.await("ready");
        return client;
    }

    private MeasuredProcess startProcess(String name, List<String> command) {
        return MeasuredProcess.start(name, directory.resolve(name), command, spec.timeout());
    }

    /** Kills a member, like {@code kill -9}, and waits until it has ended. */
    public void kill(int member) {
        member(member).close();
        members.remove(member);
    }

    /** Its configuration. */
    public ClusterSpec spec() {
        return spec;
    }

    /** The first client. */
    public Client client() {
        return clients.get(0);
    }

    /** The leader's number; waits until there is one. */
    public int leader() {
        AtomicInteger leader = new AtomicInteger();
        await("a leader", () -> {
            leader.set(members.keySet().stream()
                    .filter(member ->
                            Boolean.parseBoolean(ask(member, "leader?").text("is")))
                    .findFirst()
                    .orElse(-1));
            return leader.get() >= 0;
        });
        return leader.get();
    }

    /** The number of a running member that does not lead. */
    public int follower() {
        int leader = leader();
        return members.keySet().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The cluster has no follower"));
    }

    /** Polls until a condition holds. */
    public void await(String what, BooleanSupplier isDone) {
        await(() -> what, POLL_INTERVAL, isDone);
    }

    void await(Supplier<String> what, Duration interval, BooleanSupplier isDone) {
        long begunAt = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - begunAt > spec.timeout().toNanos()) {
                throw new IllegalStateException("Waited " + spec.timeout().toSeconds() + " s for " + what.get());
            }
            Pause.of(interval);
        }
    }

    /** Runs a load from the first client. */
    public Measurement load(LoadSpec load) {
        return load(client(), load);
    }

    /** Runs a load from this client. */
    public Measurement load(Client client, LoadSpec load) {
        return load(client.process(), client, load, () -> total("allocated"));
    }

    /** Runs a load within a member, which answers no other questions meanwhile. */
    public Measurement loadWithin(int member, LoadSpec load) {
        return load(member(member), client(), load, () -> Double.NaN);
    }

    private Measurement load(MeasuredProcess caller, Client client, LoadSpec load, DoubleSupplier allocatedByMembers) {
        caller.send(load.words("load")).await("begun", load.warmUp());
        double allocatedBefore = allocatedByMembers.getAsDouble();
        Costs before = costs(client);
        caller.await("ended", load.time());
        double allocated = allocatedByMembers.getAsDouble() - allocatedBefore;
        Costs costs = costs(client).since(before);
        Words result = caller.await("result");
        return new Measurement(new Calls(result), costs, allocated + result.number("allocated"));
    }

    /** Runs a load in rounds, until at least so many calls are done and the last round had no failures. */
    public List<Calls> fill(LoadSpec load, long count) {
        List<Calls> rounds = new ArrayList<>();
        int failedCount = 0;
        boolean hasFailed = false;
        while (hasFailed || rounds.stream().mapToLong(Calls::doneCount).sum() < count) {
            Calls round = load(load.lasting(FILL_ROUND)).calls();
            rounds.add(round);
            hasFailed = round.hasFailures() || round.doneCount() == 0;
            if (hasFailed && ++failedCount > MAX_FAILED_ROUNDS) {
                throw new IllegalStateException("Too many commands have failed: " + round.failure());
            }
        }
        return rounds;
    }

    /** Takes locks, and measures the hand-overs as calls. Throws if a call fails or two clients hold the same lock. */
    public Measurement locks(LockLoad load) {
        Costs before = costs(client());
        Words result = client().process().send(load.words()).await("result", LOCKS_TIME);
        return new Measurement(new Calls(result), costs(client()).since(before), Double.NaN);
    }

    private Costs costs(Client client) {
        return Costs.now(servers(), client.process().process());
    }

    /**
     * The sum of a cost of all members so far: "allocated" bytes, or requests of "hosts" or "clients". NaN if unknown.
     */
    public double total(String cost) {
        return askAll(Words.of("cost?")).stream()
                .mapToDouble(answer -> answer.number(cost) < 0 ? Double.NaN : (double) answer.number(cost))
                .sum();
    }

    /** The bytes that have gone through the relays so far. */
    public long relayedBytes() {
        return relays.stream().mapToLong(Relay::carriedBytes).sum();
    }

    /** The process of a running member. */
    public ChildProcess process(int member) {
        return member(member).process();
    }

    /** The running members. */
    public List<ChildProcess> servers() {
        return members.values().stream().map(MeasuredProcess::process).toList();
    }

    /** The running members and the clients. */
    public List<ChildProcess> processes() {
        return Stream.concat(members.values().stream(), clients.stream().map(Client::process))
                .map(MeasuredProcess::process)
                .toList();
    }

    /** The processor time of the JIT compilers in members and clients. */
    public Duration compilerTime() {
        return processes().stream().map(ChildProcess::compilerTime).reduce(Duration.ZERO, Duration::plus);
    }

    /** The peak resident memory of each running member. */
    public List<Long> peakMemoryMib() {
        return servers().stream().map(member -> member.peakMemoryBytes() >> 20).toList();
    }

    /** The last entry that a member of this library has applied. */
    public long applied(int member) {
        return ask(member, "applied?").number("index");
    }

    /** The used heap of a member after a garbage collection. */
    public long heapBytes(int member) {
        return ask(member, "heap?").number("used");
    }

    /** The disk space of a member. Unlike the lengths of files, it includes directories and whole blocks. */
    public long diskBytes(int member) {
        String data = dataOf(member).toString();
        List<String> command = List.of("sh", "-c", "echo disk bytes=$(du -sB1 \"$0\" | cut -f1)", data);
        try (MeasuredProcess du = startProcess("du", command)) {
            return du.await("disk").number("bytes");
        }
    }

    /** The time to force a few bytes to the members' disk; to be measured while the members are idle. */
    public double forceMicros() {
        return DiskProbe.forceMicros(directory);
    }

    /** Has a member add a node that waits for that as a learner, and returns the number of learners. */
    public long addLearner(int member, int learner) {
        return operate(member, Operation.ADD_LEARNER, name(learner) + "@" + addresses.get(learner));
    }

    /** Runs an operation on a member, and waits for its answer. */
    public long operate(int member, Operation operation) {
        return operate(member, operation, "");
    }

    private long operate(int member, Operation operation, String argument) {
        Words question = Words.of("operate").with("operation", operation).with("argument", argument);
        return member(member).ask(question).number("answer");
    }

    Words ask(int member, String question) {
        return member(member).ask(Words.parse(question));
    }

    /** All running members work on the question at the same time. */
    List<Words> askAll(Words question) {
        members.values().forEach(member -> member.send(question));
        return members.values().stream()
                .map(member -> member.answerTo(question))
                .toList();
    }

    /** The addresses of the members that were started after the initial ones. */
    List<String> newAddresses() {
        return addresses.subList(spec.memberCount(), addresses.size());
    }

    private MeasuredProcess member(int number) {
        return Objects.requireNonNull(members.get(number), () -> name(number) + " does not run");
    }

    private Path dataOf(int member) {
        return directory.resolve(name(member)).resolve("data");
    }

    private static String name(int member) {
        return "n" + (member + 1);
    }

    @Override
    public void close() {
        clients.forEach(Client::kill);
        members.values().forEach(MeasuredProcess::close);
        relays.forEach(Relay::close);
        CleanupHook.delete(directory);
    }
}
