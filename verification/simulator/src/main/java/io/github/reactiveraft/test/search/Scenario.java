package io.github.reactiveraft.test.search;

import static io.github.reactiveraft.test.search.Entry.change;
import static io.github.reactiveraft.test.search.Entry.command;
import static io.github.reactiveraft.test.search.Entry.noop;
import static io.github.reactiveraft.test.search.Names.A;
import static io.github.reactiveraft.test.search.Names.B;
import static io.github.reactiveraft.test.search.Names.C;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.SnapshotMeta;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The three disks from which a search starts. Each is a state that a correct cluster can reach, but often only in more
 * steps than a search could take. All but the empty ones have the cluster's id, and a snapshot of at least 1/1.
 */
public final class Scenario {

    private static final Membership ALL_VOTE = Names.voters(A, B, C);

    private final String name;
    private final List<Disk> disks;
    private final int commitIndex;

    /** What members have done since their start. This saves elections, each of which multiplies the states. */
    private final Map<NodeId, Consumer<MemberDriver>> openings;

    /** @param commitIndex up to where the log of A was committed before the search begins */
    private Scenario(String name, int commitIndex, Disk... disks) {
        this(name, commitIndex, List.of(disks), Map.of());
    }

    private Scenario(String name, int commitIndex, List<Disk> disks, Map<NodeId, Consumer<MemberDriver>> openings) {
        this.name = name;
        this.commitIndex = commitIndex;
        this.disks = disks;
        this.openings = openings;
    }

    /** Returns all scenarios. */
    public static List<Scenario> all() {
        return List.of(
                empty(),
                equalLogs(),
                contested(),
                settled(),
                differingLogs(),
                figure8(),
                joint(),
                growing(),
                snapshot(),
                damagedLog());
    }

    /**
     * Returns the scenario of this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Scenario named(String name) {
        return all().stream()
                .filter(scenario -> scenario.name.equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("There is no scenario '" + name + "'; choose one of " + all()));
    }

    /** The members have never met, and their cluster gets no id. */
    static Scenario empty() {
        return new Scenario("empty", 0, Disk.EMPTY, Disk.EMPTY, Disk.EMPTY);
    }

    /** The members differ only in their names, so the search gets farthest from here. */
    static Scenario equalLogs() {
        return new Scenario("equal-logs", 1, prepare(A, 2, A), prepare(B, 2, B), prepare(C, 2, C));
    }

    /** The logs were equal. Then C elected B in term 3, and A became a candidate in term 4. */
    static Scenario contested() {
        List<Disk> disks = List.of(prepare(A, 3, null), prepare(B, 2, B), prepare(C, 3, B));
        return new Scenario("contested", 1, disks, contest());
    }

    /**
     * C elected B in term 3, and all have its first entry, so B may change the membership at once. Then A became a
     * candidate in term 4.
     */
    static Scenario settled() {
        List<Disk> disks = List.of(prepare(A, 3, null, noop(3)), prepare(B, 2, B), prepare(C, 3, B, noop(3)));
        Consumer<MemberDriver> commit = driver -> {
            win(driver);
            driver.finishAllWrites();
            driver.receive(new Message.Answer(C, B, 3, 0, 2, new RaftResponse.Appended(3, 2)));
        };
        return new Scenario("settled", 2, disks, Map.of(A, MemberDriver::winPreVote, B, commit));
    }

    /** C led term 1 and appended two commands that nobody received. Then A committed 2/2 with B. */
    static Scenario differingLogs() {
        return new Scenario(
                "differing-logs",
                2,
                prepare(A, 2, A, noop(2)),
                prepare(B, 2, A, noop(2)),
                prepare(C, 2, null, command(1), command(1)));
    }

    /** Figure 8 (b) of the paper for three members: B elected first A and then C, and neither replicated its entry. */
    static Scenario figure8() {
        return new Scenario("figure-8", 1, prepare(A, 3, null, noop(2)), prepare(B, 3, C), prepare(C, 3, C, noop(3)));
    }

    /** A has appended a joint membership on the way to being the only voter. B and C have not received it. */
    static Scenario joint() {
        Entry joint = change(1, Names.joint(ALL_VOTE, Names.voters(A)));
        return new Scenario("joint", 1, prepare(A, 1, A, joint), prepare(B, 1, A), prepare(C, 1, A));
    }

    /**
     * B became the only voter, and began to make A and C voters again. A led term 2, and appended the end of that
     * change, which nobody received. Then C elected B in term 3, and A became a candidate in term 4. B alone is a
     * majority of the old voters, and A and C are a majority of the new ones.
     */
    static Scenario growing() {
        Membership alone = Names.voters(B);
        Membership joint = Names.joint(alone, ALL_VOTE);
        List<Entry> committed =
                List.of(noop(1), change(1, Names.joint(ALL_VOTE, alone)), change(1, alone), change(1, joint), noop(2));
        List<Entry> ended = Stream.concat(committed.stream(), Stream.of(change(2, ALL_VOTE)))
                .toList();
        SnapshotMeta snapshot = new SnapshotMeta(new EntryId(2, committed.size()), 0, joint);
        List<Disk> disks = List.of(
                new Disk(true, hardState(A, 3, null), snapshot, ended, EntryId.NONE),
                new Disk(true, hardState(B, 2, A), snapshot, committed, EntryId.NONE),
                new Disk(true, hardState(C, 3, B), snapshot, committed, EntryId.NONE));
        return new Scenario("growing", committed.size(), disks, contest());
    }

    /** A has committed 2/2 with B, and has replaced it by a snapshot. C has another entry at that index. */
    static Scenario snapshot() {
        Disk whole = prepare(A, 2, A, noop(2));
        Disk compacted = new Disk(
                true, whole.hardState(), new SnapshotMeta(new EntryId(2, 2), 0, ALL_VOTE), whole.log(), EntryId.NONE);
        return new Scenario("snapshot", 2, compacted, prepare(B, 2, A, noop(2)), prepare(C, 2, null, command(1)));
    }

    /** A has committed 1/2 with B. Then damage removed that entry from the log of B. */
    static Scenario damagedLog() {
        Disk left = prepare(B, 1, A);
        Disk damaged = new Disk(true, left.hardState(), left.snapshot(), left.log(), new EntryId(1, 2));
        return new Scenario("damaged-log", 2, prepare(A, 1, A, command(1)), damaged, prepare(C, 1, A));
    }

    /** B wins term 3, and A begins the next election. */
    private static Map<NodeId, Consumer<MemberDriver>> contest() {
        return Map.of(A, MemberDriver::winPreVote, B, Scenario::win);
    }

    /** B wins term 3 with the vote that the disk of C must have. */
    private static void win(MemberDriver driver) {
        driver.winPreVote();
        driver.finishAllWrites();
        driver.receive(new Message.Answer(C, B, 3, 0, 0, new RaftResponse.VoteReply(3, true)));
    }

    private static Disk prepare(NodeId self, long term, @Nullable NodeId votedFor, Entry... afterFirst) {
        List<Entry> log =
                Stream.concat(Stream.of(noop(1)), Stream.of(afterFirst)).toList();
        return new Disk(
                true,
                hardState(self, term, votedFor),
                new SnapshotMeta(new EntryId(1, 1), 0, ALL_VOTE),
                log,
                EntryId.NONE);
    }

    private static HardState hardState(NodeId self, long term, @Nullable NodeId votedFor) {
        SortedMap<NodeId, Incarnation> met = new TreeMap<>();
        Names.peersOf(self).forEach(peer -> met.put(peer, Names.INCARNATION));
        return new HardState(term, votedFor, met);
    }

    MemberDriver start(NodeId member) {
        MemberDriver driver = new MemberDriver(MemberState.start(member, disk(member)));
        openings.getOrDefault(member, idle -> {}).accept(driver);
        driver.finishAllWrites();
        return driver;
    }

    /** What has happened before the search begins. */
    History history() {
        History history = History.of(disk(A).log().subList(0, commitIndex));
        for (NodeId name : Names.ALL) {
            MemberState member = start(name).state();
            if (member.isLeader()) {
                history = history.afterElection(member);
            }
        }
        return history;
    }

    Disk disk(NodeId member) {
        return disks.get(Names.indexOf(member));
    }

    @Override
    public String toString() {
        return name;
    }
}
