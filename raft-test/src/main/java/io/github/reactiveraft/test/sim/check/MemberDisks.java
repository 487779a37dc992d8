package io.github.reactiveraft.test.sim.check;

import io.github.reactiveraft.api.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The disks of all nodes, those included that were replaced by empty ones: a membership says which data of a member
 * count.
 */
final class MemberDisks {

    private final PrefixLog committed;
    /** The latest one is the last. */
    private final SortedMap<NodeId, List<DiskWithPendingWrites>> disks = new TreeMap<>();

    MemberDisks(Collection<NodeId> nodes, PrefixLog committed) {
        this.committed = committed;
        nodes.forEach(node -> disks.put(node, new ArrayList<>(List.of(new DiskWithPendingWrites(committed)))));
    }

    private List<DiskWithPendingWrites> all(NodeId node) {
        List<DiskWithPendingWrites> all = disks.get(node);
        if (all == null) {
            throw new IllegalArgumentException(node + " is not one of the members " + disks.keySet());
        }
        return all;
    }

    /** The disk that a node has now. */
    DiskWithPendingWrites present(NodeId node) {
        List<DiskWithPendingWrites> all = all(node);
        return all.get(all.size() - 1);
    }

    /** A node gets an empty disk. */
    void replace(NodeId node) {
        all(node).add(new DiskWithPendingWrites(committed));
    }

    /** What the disk holds or held that has the data with this number; 0 stands for the first data of a node. */
    DiskImage image(NodeId node, long data) {
        return all(node).stream()
                .map(DiskWithPendingWrites::image)
                .filter(image -> image.incarnation()
                        .filter(incarnation -> incarnation.drawn() == data)
                        .isPresent())
                .findFirst()
                .orElseGet(() -> all(node).get(0).image());
    }
}
