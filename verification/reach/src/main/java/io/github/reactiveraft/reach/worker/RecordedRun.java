package io.github.reactiveraft.reach.worker;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a test method or of the simulator.
 *
 * @param id JUnit's unique id of the method, or the simulator's arguments
 * @param failure why it has failed; empty if it has passed
 * @param cost what it took, with the set-up of its class
 * @param probes what it executed, in the format of JaCoCo's files
 */
@SuppressWarnings("ArrayRecordComponent") // Runs are never compared.
public record RecordedRun(String id, String failure, Cost cost, byte[] probes) {

    /** Reads what {@link #writeAll} has written. */
    public static List<RecordedRun> readAll(DataInputStream in) throws IOException {
        List<RecordedRun> runs = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            String id = in.readUTF();
            String failure = in.readUTF();
            Cost cost = new Cost(Duration.ofNanos(in.readLong()), Duration.ofNanos(in.readLong()));
            byte[] probes = new byte[in.readInt()];
            in.readFully(probes);
            runs.add(new RecordedRun(id, failure, cost, probes));
        }
        return runs;
    }

    /** Writes runs with their number. */
    public static void writeAll(List<RecordedRun> runs, DataOutputStream out) throws IOException {
        out.writeInt(runs.size());
        for (RecordedRun run : runs) {
            out.writeUTF(run.id);
            out.writeUTF(run.failure);
            out.writeLong(run.cost.processor().toNanos());
            out.writeLong(run.cost.elapsed().toNanos());
            out.writeInt(run.probes.length);
            out.write(run.probes);
        }
    }

    /** Tells whether there was no failure. */
    public boolean hasPassed() {
        return failure.isEmpty();
    }
}
