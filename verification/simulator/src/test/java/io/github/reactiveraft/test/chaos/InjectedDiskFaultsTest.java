package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.test.sim.Fault;
import org.junit.jupiter.api.Test;

class InjectedDiskFaultsTest {

    private final StorageException failure =
            new StorageException(StorageException.Reason.FULL, "No space left on device", null);

    private final InjectedDiskFaults diskFaults = new InjectedDiskFaults();

    @Test
    void repairedDiskExplainsAFailureThatIsToldLateAndNoneOfTheNextProcess() {
        diskFaults.put(1, Fault.DISK_FULL);

        diskFaults.repair(1);
        assertThat(diskFaults.explains(1, true, failure)).isTrue();
        assertThat(diskFaults.isFull(1)).isFalse();

        diskFaults.endProcess(1);
        assertThat(diskFaults.explains(1, true, failure)).isFalse();
    }

    @Test
    void fullDiskIsNoReasonForANodeThatRuns() {
        diskFaults.put(1, Fault.DISK_FULL);

        assertThat(diskFaults.explains(1, false, failure)).isFalse();
        assertThat(diskFaults.explains(1, true, new StorageException(StorageException.Reason.IO, "broken", null)))
                .isFalse();
    }

    @Test
    void fullDiskStaysFullWhenItsProcessEnds() {
        diskFaults.put(1, Fault.DISK_FULL);

        diskFaults.endProcess(1);

        assertThat(diskFaults.isFull(1)).isTrue();
    }

    @Test
    void syncThatWasToFailDiesWithItsProcess() {
        diskFaults.put(1, Fault.SYNC_ERROR);

        diskFaults.endProcess(1);

        assertThat(diskFaults.of(1)).isNull();
    }

    @Test
    void repairedDiskMayFailAgainInAnotherWay() {
        diskFaults.put(1, Fault.DISK_FULL);
        assertThat(diskFaults.putIfAbsent(1, Fault.SYNC_ERROR)).isFalse();

        diskFaults.repair(1);

        assertThat(diskFaults.putIfAbsent(1, Fault.SYNC_ERROR)).isTrue();
        diskFaults.endProcess(1);
        assertThat(diskFaults.of(1)).isNull();
    }
}
