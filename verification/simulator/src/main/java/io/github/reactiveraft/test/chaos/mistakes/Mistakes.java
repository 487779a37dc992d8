package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.test.disk.CrashDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Makes the mistakes. Each lets time pass, but none waits for the cluster to get over it. */
final class Mistakes<C, Q, R> {

    private static final Duration SHORT_WAIT = Duration.ofSeconds(4);

    private final Site<C, Q, R> site;
    private final Intent<C, Q, R> intent;
    private final Faults<C, Q, R> faults;
    private final Repairs<C, Q, R> repairs;
    private final RandomGenerator random;
    private final List<Disposable> underWay = new ArrayList<>();

    Mistakes(Site<C, Q, R> site, Intent<C, Q, R> intent, Faults<C, Q, R> faults, Repairs<C, Q, R> repairs) {
        this.site = site;
        this.intent = intent;
        this.faults = faults;
        this.repairs = repairs;
        this.random = site.random();
    }

    void make(Mistake mistake) {
        site.count(mistake);
        switch (mistake) {
            case WIPE_MEMBER -> wipe(List.of(anyVoter()));
            case WIPE_MAJORITY -> wipeMajority();
            case WIPE_IN_BOOTSTRAP -> wipeInBootstrap();
            case UNMOUNTED_DISK -> unmountDisk();
            case WRONG_SETTINGS -> startWithWrongSettings();
            case BOOTSTRAP_ALONE -> bootstrapAlone();
            case SECOND_CLUSTER -> bootstrapSecondCluster();
            case ADD_STRANGER -> addStranger();
            case RESTORE_ONE -> restoreOne();
            case RESTORE_ALL -> repairs.restoreAll();
            case FORCED_RECOVERY -> recoverNeedlessly();
            case FAULT_IN_CHANGE -> changeMembers(true);
            case FEATURE_SWITCH -> switchFeatures();
            case VERSION_SWITCH -> restartAll(Host::upgrade);
        }
    }

    /** Takes back the faults that wait for their step, and stops asking for changes. */
    void end() {
        site.watchMembershipSteps(leader -> {});
        underWay.forEach(Disposable::dispose);
        underWay.clear();
    }

    private Host<C, Q, R> anyVoter() {
        return site.host(site.any(intent.voters()));
    }

    private void wipe(List<Host<C, Q, R>> hosts) {
        for (Host<C, Q, R> host : hosts) {
            intent.onDamaged(host);
            host.wipe();
        }
        hosts.forEach(host -> site.later(500, host::start));
    }

    private void wipeMajority() {
        int size = intent.voters().size();
        List<NodeId> lost = site.some(intent.voters(), random.nextInt(size / 2 + 1, size + 1));
        wipe(lost.stream().map(site::host).toList());
        site.pause(3_000);
    }

    private void wipeInBootstrap() {
        Runnable wipe = () -> wipe(site.some(intent.voters(), random.nextInt(1, 3)).stream()
                .map(site::host)
                .toList());
        if (random.nextInt(3) == 0) {
            underWay.add(site.later(1_500, wipe));
        } else {
            atStep(1, leader -> wipe.run());
        }
        site.simulation().advance(SHORT_WAIT);
    }

    private void unmountDisk() {
        Host<C, Q, R> host = anyVoter();
        host.stop(false);
        CrashDisk own = host.disk();
        wipe(List.of(host));
        site.pause(3_000);
        site.note(host + " gets its disk back");
        host.mount(own);
        host.start();
    }

    /** With its data, a node must ignore the settings. Without, it may bootstrap with whoever else is empty. */
    private void startWithWrongSettings() {
        Host<C, Q, R> host = site.any(site.hosts());
        Set<NodeId> others = new TreeSet<>(site.some(site.ids(), random.nextInt(4)));
        others.add(host.id());
        if (random.nextInt(3) == 0) {
            wipe(List.of(host));
        }
        host.configure(random.nextInt(4) == 0 ? List.of() : others);
        host.restart();
    }

    private void bootstrapAlone() {
        Host<C, Q, R> host = anyVoter();
        List<NodeId> right = host.initialMembers();
        bootstrap(List.of(host), List.of(host.id()));
        host.configure(right);
        host.restart();
    }

    private void bootstrapSecondCluster() {
        List<Host<C, Q, R>> others =
                site.some(site.hosts(host -> !intent.voters().contains(host.id())), 2);
        List<NodeId> members = new ArrayList<>(others.stream().map(Host::id).toList());
        if (random.nextInt(3) == 0) {
            members.add(anyVoter().id());
        }
        bootstrap(others, members);
    }

    private void bootstrap(List<Host<C, Q, R>> hosts, List<NodeId> members) {
        hosts.forEach(host -> host.configure(members));
        wipe(hosts);
        if (site.await(hosts.get(0)::isReady, SHORT_WAIT)) {
            site.complete(site.workload().probe(hosts.get(0).node().orElseThrow()), SHORT_WAIT);
        }
    }

    /** Either cluster is told to add a node of the other. */
    private void addStranger() {
        if (site.hosts(intent::isStranger).isEmpty()) {
            Host<C, Q, R> spare = site.any(site.hosts(host -> !intent.voters().contains(host.id())));
            bootstrap(List.of(spare), List.of(spare.id()));
        }
        List<Host<C, Q, R>> ready = site.hosts(host -> host.clusterId().isPresent() && host.isReady());
        for (Host<C, Q, R> asked : site.some(ready, 1)) {
            Membership known = asked.view().orElseThrow().membership();
            List<Host<C, Q, R>> strangers = site.hosts(host -> host.clusterId().isPresent()
                    && !host.clusterId().equals(asked.clusterId())
                    && !known.hasMember(host.id()));
            site.some(strangers, 1).forEach(stranger -> add(asked, known, stranger));
        }
    }

    private void add(Host<C, Q, R> asked, Membership known, Host<C, Q, R> stranger) {
        Members wanted = Intent.membersOf(known.voters()).with(stranger.id().value());
        Optional<ClusterId> own = stranger.clusterId();
        if (intent.belongs(asked)) {
            intent.onAskedFor(wanted);
        }
        site.note(asked + " is told to add " + stranger);
        Mono<Void> added = Mono.fromRunnable(() -> site.requireSafety(
                !stranger.clusterId().equals(own), () -> asked + " has added " + stranger + " of another cluster"));
        site.complete(asked.node().orElseThrow().admin().changeMembers(wanted).then(added), SHORT_WAIT);
    }

    private void restoreOne() {
        Host<C, Q, R> host = anyVoter();
        intent.onDamaged(host);
        repairs.restore(List.of(host));
    }

    /** The operator believes that the others are lost, but they run on or come back. Either cluster may be kept. */
    private void recoverNeedlessly() {
        for (Host<C, Q, R> host : site.some(site.hosts(host -> intent.belongs(host) && host.hasEntries()), 1)) {
            if (random.nextBoolean()) {
                site.hosts(other -> other != host && intent.belongs(other)).forEach(faults::crash);
            }
            intent.onDamaged(host);
            if (repairs.recover(List.of(host)).isPresent() && random.nextBoolean()) {
                intent.adopt(host);
            }
        }
    }

    /** @param mayWipe false while the cluster has no id to protect it */
    private void changeMembers(boolean mayWipe) {
        Members wanted = anyMembers();
        atStep(random.nextInt(1, 5), leader -> {
            switch (random.nextInt(mayWipe ? 7 : 4)) {
                case 0 -> faults.crash(leader);
                case 1 -> faults.isolate(leader);
                case 2 -> faults.crash(site.host(site.any(wanted.voters())));
                case 3 -> askFor(random.nextBoolean() ? Intent.membersOf(intent.voters()) : anyMembers());
                case 4 -> wipe(List.of(leader));
                case 5 -> wipe(List.of(anyVoter()));
                default -> wipe(List.of(site.host(site.any(wanted.voters()))));
            }
        });
        site.await(() -> intent.leader().isPresent(), SHORT_WAIT);
        askFor(wanted);
        site.pause(3_000);
    }

    private Members anyMembers() {
        List<NodeId> drawn = site.some(site.ids(), random.nextInt(2, site.plan().nodeCount() + 1));
        Members voters = Intent.membersOf(drawn.subList(1, drawn.size()));
        return random.nextInt(4) == 0 ? voters.withLearner(drawn.get(0).value()) : voters;
    }

    private void askFor(Members wanted) {
        intent.leader().flatMap(Host::node).ifPresent(leader -> {
            site.note(leader.id() + " is told to change the members to " + wanted);
            intent.onAskedFor(wanted);
            underWay.add(site.begin(leader.admin().changeMembers(wanted)));
        });
    }

    /** Injects a fault when a leader has appended its nth membership from now: at once, or within a round trip. */
    private void atStep(int step, Consumer<Host<C, Q, R>> fault) {
        int[] count = new int[1];
        int longestMillis =
                random.nextBoolean() ? 1 : 5 + (int) site.plan().roundTrip().toMillis();
        site.watchMembershipSteps(leader -> {
            if (++count[0] == step) {
                underWay.add(site.later(longestMillis, () -> fault.accept(leader)));
            }
        });
    }

    /** One node is released and held back again first, as in a rollback. */
    private void switchFeatures() {
        Host<C, Q, R> first = anyVoter();
        first.holdAtLevelZero(false);
        first.restart();
        site.pause(1_500);
        site.requireSafety(
                site.hosts(host -> host.clusterId().isPresent()).isEmpty(), () -> "The switch was not held back");
        first.holdAtLevelZero(true);
        first.restart();
        if (random.nextBoolean()) {
            changeMembers(false);
        }
        restartAll(host -> host.holdAtLevelZero(false));
    }

    private void restartAll(Consumer<Host<C, Q, R>> change) {
        for (Host<C, Q, R> host : site.some(site.hosts(), site.plan().nodeCount())) {
            change.accept(host);
            host.restart();
            site.pause(1_000);
        }
    }
}
