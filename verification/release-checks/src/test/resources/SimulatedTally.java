import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.test.RaftCluster;

public class SimulatedTally {

    public static void main(String[] arguments) {
        System.out.println("total " + RaftCluster.simulated(Tally::new).submit(5L).block());
    }
}
