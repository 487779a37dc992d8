package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.system.process.CounterJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Members, usually three, each a process, numbered from 0. One that was killed keeps its directory and ports, unless
 * told.
 */
final class EvidenceCluster implements AutoCloseable {

    static final int NODE_COUNT = 3;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int LAST_LINES = 5;

    private final Path directory;
    private final String program;
    private final List<String> options;
    private final Wiring wiring;
    private final int nodeCount;
    private final List<Integer> ports;
    private final SortedMap<Integer, ChildProcess> running = new TreeMap<>();
    private final List<LedgerClient> clients;

    /**
     * A cluster of which nothing runs yet.
     *
     * @param options of the {@link NodeCommand}, the same for each
     */
    EvidenceCluster(Path directory, List<String> options) {
        this(directory, "node", options, (from, to, port) -> port);
    }

    /**
     * A cluster of which nothing runs yet.
     *
     * @param nodeCount how many members there can be
     * @param options of the {@link NodeCommand}, the same for each
     */
    EvidenceCluster(int nodeCount, Path directory, List<String> options) {
        this(nodeCount, directory, "node", options, (from, to, port) -> port);
    }

    /**
     * A cluster of which nothing runs yet.
     *
     * @param program the command that runs one node
     * @param options of that command, the same for each
     * @param wiring by which ports they reach each other
     */
    EvidenceCluster(Path directory, String program, List<String> options, Wiring wiring) {
        this(NODE_COUNT, directory, program, options, wiring);
    }

    private EvidenceCluster(int nodeCount, Path directory, String program, List<String> options, Wiring wiring) {
        this.nodeCount = nodeCount;
        this.ports = new ArrayList<>(FreePorts.find(2 * nodeCount));
        this.directory = directory;
        this.program = program;
        this.options = options;
        this.wiring = wiring;
        this.clients = ports.subList(nodeCount, 2 * nodeCount).stream()
                .map(LedgerClient::new)
                .toList();
    }

    /** Says by which port one node reaches another, which listens on one of its own. */
    interface Wiring {
        int port(int from, int to, int port);
    }

    static String name(int node) {
        return "n" + (node + 1);
    }

    void start(int node) {
        start(node, CounterJar.PATH);
    }

    /** Starts one with the framework from a jar of the counter, perhaps of another release. */
    void start(int node, String jar) {
        List<String> arguments = new ArrayList<>(List.of(program, "--id", name(node)));
        for (int peer = 0; peer < nodeCount; peer++) {
            int port = peer == node ? ports.get(peer) : wiring.port(node, peer, ports.get(peer));
            arguments.addAll(List.of("--peer", name(peer) + "=127.0.0.1:" + port));
        }
        arguments.addAll(List.of("--http", Integer.toString(ports.get(nodeCount + node))));
        arguments.addAll(List.of("--directory", directory(node).toString()));
        arguments.addAll(options);
        running.put(node, Programs.start(directory(node), jar, arguments));
    }

    /** Gives one that is down another port for the others. */
    void move(int node) {
        // One that is down leaves two ports free.
        ports.set(
                node,
                FreePorts.find(3).stream()
                        .filter(port -> !ports.contains(port))
                        .findFirst()
                        .orElseThrow());
    }

    /** Deletes the data of one that is down. */
    void loseData(int node) {
        try (Stream<Path> files = Files.walk(directory(node).resolve("data"))) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Stops one as an operator would, and answers with its exit code. */
    int stop(int node) {
        ChildProcess process = process(node);
        process.terminate();
        int exitCode = process.exitCode();
        running.remove(node);
        return exitCode;
    }

    /** Where clients find the members. */
    String[] addresses() {
        return ports.subList(0, nodeCount).stream()
                .map(port -> "127.0.0.1:" + port)
                .toArray(String[]::new);
    }

    Path directory(int node) {
        return directory.resolve(name(node));
    }

    LedgerClient client(int node) {
        return clients.get(node);
    }

    ChildProcess process(int node) {
        return Objects.requireNonNull(running.get(node), name(node));
    }

    /** Kills them, all before waiting for one. */
    void kill(List<Integer> nodes) {
        nodes.forEach(node -> process(node).kill());
        for (int node : nodes) {
            process(node).close();
            running.remove(node);
        }
    }

    /** Fails if a process that was not killed has ended, and tells its last words. */
    void requireAlive() {
        running.forEach((node, process) -> {
            if (!process.isAlive()) {
                List<String> said = process.outLines();
                throw new IllegalStateException(name(node) + " stopped by itself: "
                        + String.join(" | ", said.subList(Math.max(0, said.size() - LAST_LINES), said.size()))
                        + " | " + String.join(" | ", process.errLines()));
            }
        });
    }

    /** The members that run and answer, each as it sees itself. */
    private Mono<SortedMap<Integer, NodeView>> views() {
        return Flux.fromIterable(running.keySet())
                .flatMap(node -> client(node).view().map(view -> new Seen(node, view)))
                .collect(Collectors.toMap(Seen::node, Seen::view, (a, b) -> a, TreeMap::new));
    }

    private record Seen(int node, NodeView view) {}

    /**
     * Waits until one leads; a leader that was cut off may not know yet that it is one no more, so the latest term
     * counts.
     */
    int awaitLeader() {
        return await(
                "A leader",
                views().flatMap(views -> Mono.justOrEmpty(views.keySet().stream()
                        .filter(node -> view(views, node).isLeader())
                        .max(Comparator.comparingLong(node -> view(views, node).term())))));
    }

    private static NodeView view(SortedMap<Integer, NodeView> views, int node) {
        return Objects.requireNonNull(views.get(node), name(node));
    }

    /** Waits until all that run follow one leader and have all that was committed when the waiting began. */
    void awaitWhole() {
        long committed = await("A commit index", views().mapNotNull(EvidenceCluster::highestCommitIndex));
        await("A whole cluster", views().filter(views -> isWhole(views, committed)));
    }

    /** Waits until all that run answer. */
    SortedMap<Integer, NodeView> awaitViews() {
        return await("What all members say of themselves", views().filter(views -> views.size() == running.size()));
    }

    private static Long highestCommitIndex(SortedMap<Integer, NodeView> views) {
        return views.values().stream().mapToLong(NodeView::commitIndex).max().orElse(0);
    }

    private boolean isWhole(SortedMap<Integer, NodeView> views, long committed) {
        return views.size() == running.size()
                && views.values().stream().anyMatch(NodeView::isLeader)
                && views.values().stream()
                        .allMatch(view -> view.lastApplied() >= committed
                                && !view.leader().isEmpty());
    }

    /** Reads the whole state, from whichever member can tell it. */
    List<Entry> awaitEntries() {
        return await(
                "The state",
                Flux.fromStream(() -> IntStream.range(0, nodeCount).boxed())
                        .concatMap(node -> client(node).entries())
                        .next());
    }

    /** Waits for something that will be there some time, unless a process stops by itself. */
    <T> T await(String what, Mono<T> answer) {
        return await(what, TIMEOUT, answer);
    }

    <T> T await(String what, Duration timeout, Mono<T> answer) {
        return Objects.requireNonNull(
                answer.doOnSubscribe(asked -> requireAlive())
                        .repeatWhenEmpty(Integer.MAX_VALUE, rounds -> rounds.delayElements(PAUSE))
                        .timeout(timeout)
                        .onErrorMap(
                                TimeoutException.class,
                                late -> new IllegalStateException(
                                        what + " did not come within " + timeout.toSeconds() + " s", late))
                        .block(),
                what);
    }

    @Override
    public void close() {
        running.values().forEach(ChildProcess::close);
    }
}
