package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.test.sim.Fault;
import java.util.random.RandomGenerator;

/**
 * Strikes at disks. What it rots is chosen so that it is known beforehand what has to follow: one copy of term and vote
 * has to be survived; an entry, the end of the log, the header of a segment or anything in a snapshot, rotten or only
 * read wrong, has to be noticed. {@link Machines#mayBeDamaged} says whose data is rotten like that.
 */
final class DiskNemesis {

    /** More than it takes to make two files of the log, or to stage a snapshot. */
    private static final int MOST_GROWTH_COUNT = 8;
    /** So often, beside each of these counts, no file can be opened instead. */
    private static final int DESCRIPTOR_SHARE = 2;

    private final Machines machines;
    private final RandomGenerator random;
    private final Timer timer;

    DiskNemesis(Machines machines, RandomGenerator random, Timer timer) {
        this.machines = machines;
        this.random = random;
        this.timer = timer;
    }

    void strike(Fault fault, int node) {
        MachineDisks.SpoiledDisk damage = disk -> new DiskDamage(random)
                .inflict(fault, disk, () -> machines.disks().onMisread(node, fault));
        switch (fault) {
            case READ_ERROR -> readError(node);
            case SYNC_ERROR -> syncError(node);
            case DISK_FULL -> fill(node);
            case ROT_STATE -> machines.disks().spoil(node, fault, damage);
            case ROT_ENTRY -> rotEntry(node, damage);
            case ROT_HEADER, ROT_SNAPSHOT, STALE_READ, MISDIRECTED_READ -> spoil(node, fault, damage);
            case LOST_DISK -> loseDisk(node);
            case OLD_COPY -> setBack(node);
            default -> throw new IllegalStateException(fault + " does not happen to a disk");
        }
    }

    /** The first read of the next start fails. */
    private void readError(int node) {
        machines.disks().spoil(node, Fault.READ_ERROR, disk -> {
            disk.failRead();
            return true;
        });
    }

    private void syncError(int node) {
        machines.disks().damage(node, Fault.SYNC_ERROR, disk -> {
            disk.failForce(disk.forceCount() + 1);
            return true;
        });
    }

    /**
     * Whatever is the first to find no room, or no file descriptor: the next file of the log, one of several, a
     * snapshot on its way.
     */
    private void fill(int node) {
        long growthCount = random.nextInt(MOST_GROWTH_COUNT + DESCRIPTOR_SHARE);
        boolean isFull = machines.disks().damage(node, Fault.DISK_FULL, disk -> {
            if (growthCount < MOST_GROWTH_COUNT) {
                disk.fullAfter(growthCount);
            } else {
                disk.openNothing();
            }
            return true;
        });
        if (isFull) {
            timer.run(random.nextLong(1_000, 15_000), () -> machines.disks().free(node));
        }
    }

    private void rotEntry(int node, MachineDisks.SpoiledDisk rot) {
        if (machines.disks().hasEarlierLogFile(node) && random.nextInt(3) > 0) {
            spoil(node, Fault.ROT_ENTRY, rot);
        } else if (machines.mayBeDamaged(node)) {
            machines.disks().damageTail(node);
        }
    }

    private void spoil(int node, Fault fault, MachineDisks.SpoiledDisk rot) {
        if (machines.mayBeDamaged(node)) {
            machines.disks().spoil(node, fault, rot);
        }
    }

    private void loseDisk(int node) {
        if (machines.isVictim(node)
                && machines.node(node).isPresent()
                && machines.recognition().isMetByAll(node)) {
            machines.disks().replaceDisk(node);
        }
    }

    private void setBack(int node) {
        if (machines.isVictim(node) && machines.node(node).isPresent()) {
            machines.disks().setBack(node);
        }
    }
}
