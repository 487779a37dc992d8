package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.SimHosts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Wherever hosts without a journal serve again with all commands, hosts with a journal do too. */
@ExtendWith(Quiet.class)
@Tag("slow")
class JournalComparisonTest {

    private static final String[] ALL = {"h1", "h2", "h3"};
    private static final int SECTOR = CrashDisk.SECTOR_BYTES;
    private static final int HEADER_BYTES = 64;

    private enum Damage {
        BIT_OF_ENTRY,
        BIT_OF_HEADER,
        ZEROED_SECTOR,
        UNREADABLE_SECTOR
    }

    @Test
    void damageToTheSameEntries() throws IOException {
        for (long seed = 0; seed < 8; seed++) {
            compareDamage(seed);
        }
    }

    @Test
    void directoryThatIsMovedAwayAndBack() {
        LongStream.range(0, 4).forEach(JournalComparisonTest::compareMove);
    }

    @Test
    @Tag("sweep")
    void manySeeds() throws IOException {
        long offset = Long.getLong("raft.seed-offset", 0);
        for (long seed = offset; seed < offset + 64; seed++) {
            compareDamage(seed);
            compareMove(seed);
        }
    }

    private static void compareDamage(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        Damage damage = Damage.values()[(int) (seed % 4)];
        List<String> victims = seed / 4 % 2 == 0 ? List.of("h1") : List.of("h1", "h2");
        BusyHosts journaled = new BusyHosts(seed, true, ALL);
        BusyHosts plain = new BusyHosts(seed, false, ALL);
        int roundCount = random.nextInt(30, 60);
        for (BusyHosts each : List.of(journaled, plain)) {
            each.load(0, roundCount);
            each.load(2, 3);
            Stream.of(ALL).forEach(each.hosts::crash);
        }

        for (String victim : victims) {
            Map<Long, BusyHosts.Place> places = placesIn(journaled, victim);
            List<Long> commands = journaled.commands(random.nextInt(BusyHosts.GROUP_COUNT)).stream()
                    .filter(places::containsKey)
                    .toList();
            assertThat(commands).as("seed %d uses the journal", seed).isNotEmpty();
            int age = random.nextBoolean() ? 0 : random.nextInt(commands.size());
            IntPredicate isHit = inflict(
                    damage, Objects.requireNonNull(places.get(commands.get(commands.size() - 1 - age))), random);
            places.values().removeIf(place -> !isHit.test(place.position()));
            damageEntries(plain, victim, places.keySet());
        }
        for (BusyHosts each : List.of(journaled, plain)) {
            SimHosts cluster = each.hosts.simulator();
            cluster.groups()
                    .forEach(id ->
                            victims.forEach(victim -> cluster.group(id).checks().onDamaged(NodeId.of(victim))));
            // Only one intact host comes back, so each election needs the vote of a damaged one.
            Stream.of(ALL).limit(victims.size() + 1L).forEach(each.hosts::restart);
        }

        List<Integer> expected = plain.serving();
        assertThat(expected).isNotEmpty();
        assertThat(journaled.serving())
                .as("seed %d, %s on %s", seed, damage, victims)
                .containsAll(expected);
    }

    private static Map<Long, BusyHosts.Place> placesIn(BusyHosts journaled, String host) throws IOException {
        Map<Long, BusyHosts.Place> places = new TreeMap<>();
        for (int group = 0; group < BusyHosts.GROUP_COUNT; group++) {
            for (long command : journaled.commands(group)) {
                BusyHosts.find(journaled.directory(host).journal().disk(), command)
                        .ifPresent(place -> places.put(command, place));
            }
        }
        return places;
    }

    /** Returns the positions of the commands that are hit. */
    private static IntPredicate inflict(Damage damage, BusyHosts.Place place, RandomGenerator random)
            throws IOException {
        CrashDisk disk = place.disk();
        int sector = place.position() / SECTOR;
        switch (damage) {
            case BIT_OF_ENTRY -> disk.flip(place.file(), place.position(), 1);
            case BIT_OF_HEADER -> disk.flip(place.file(), headerOf(place) + random.nextLong(HEADER_BYTES), 1);
            case UNREADABLE_SECTOR -> disk.breakSector(place.file(), sector);
            case ZEROED_SECTOR -> {
                try (DiskFile file = disk.open(place.file(), false)) {
                    file.write((long) sector * SECTOR, ByteBuffer.allocate(SECTOR));
                }
            }
        }
        return damage == Damage.BIT_OF_ENTRY || damage == Damage.BIT_OF_HEADER
                ? position -> position == place.position()
                : position -> position / SECTOR == sector;
    }

    /** A header begins with the id that is in the name of the file. */
    private static int headerOf(BusyHosts.Place place) throws IOException {
        ByteBuffer ring =
                AtomicFile.read(place.disk(), place.file(), Integer.MAX_VALUE).order(ByteOrder.LITTLE_ENDIAN);
        int position = place.position() - place.position() % HEADER_BYTES;
        while (!place.file().endsWith(HexFormat.of().toHexDigits(ring.getLong(position)))) {
            position = Math.floorMod(position - HEADER_BYTES, ring.limit());
        }
        return position;
    }

    /** Spares the frames around the entries, so that the plain logs set the highest bar. */
    private static void damageEntries(BusyHosts plain, String host, Set<Long> commands) throws IOException {
        for (int group = 0; group < BusyHosts.GROUP_COUNT; group++) {
            for (long command :
                    plain.commands(group).stream().filter(commands::contains).toList()) {
                BusyHosts.Place place =
                        BusyHosts.find(plain.replica(host, group), command).orElseThrow();
                place.disk().flip(place.file(), place.position(), 1);
            }
        }
    }

    private static void compareMove(long seed) {
        assertThat(afterMove(seed, true))
                .as("seed %d", seed)
                .containsAll(afterMove(seed, false))
                .contains(0);
    }

    /** Moves the only replica of a group, or two of its three, while their hosts run or after they have crashed. */
    private static List<Integer> afterMove(long seed, boolean hasJournal) {
        List<String> victims = seed % 2 == 0 ? List.of("h1") : List.of("h1", "h2");
        BusyHosts busy =
                victims.size() == 1 ? new BusyHosts(seed, hasJournal, "h1") : new BusyHosts(seed, hasJournal, ALL);
        busy.load(0, 30);
        busy.hosts.simulator().listen((host, group, cause) -> assertThat(group).isEqualTo(busy.id(0)));
        boolean isMarked = busy.replica("h1", 0).names("").contains(JournalMark.NAME);
        List<String> journals = busy.directory("h1").journal().disk().names("");

        victims.forEach(victim -> busy.replica(victim, 0).moved(true));
        if (seed / 2 % 2 == 0) {
            busy.hosts.advance(Duration.ofSeconds(15));
            busy.load(1, 20);
        }
        for (int crash = 0; crash < 2; crash++) {
            victims.forEach(busy.hosts::powerCut);
            victims.forEach(busy.hosts::restart);
            busy.hosts.advance(Duration.ofSeconds(15));
            busy.load(1, 20);
        }
        if (isMarked) {
            assertThat(busy.hosts.host("h3").orElseThrow().placement().problems())
                    .anyMatch(problem -> problem.contains(journals.get(0))
                            && problem.contains(busy.id(0).name()));
        }
        victims.forEach(victim -> busy.replica(victim, 0).moved(false));

        List<Integer> serving = busy.serving();
        assertThat(busy.directory("h1").journal().disk().names("")).noneMatch(journals::contains);
        return serving;
    }
}
