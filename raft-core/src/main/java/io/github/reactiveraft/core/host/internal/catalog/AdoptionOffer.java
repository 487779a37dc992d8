package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.Fields;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * What the directory of one former node says about its cluster.
 *
 * @param index up to which that node knows that these are the members
 */
public record AdoptionOffer(NodeId host, GroupSpec spec, ClusterId log, SortedSet<NodeId> voters, long index) {

    static final String COMMAND = "adopt";

    static AdoptionOffer read(Fields in) {
        return new AdoptionOffer(
                in.host(), GroupSpec.parse(in.text()), ClusterId.parse(in.text()), in.hosts(), in.number());
    }

    /** The command, and the line in the catalog. */
    public String line() {
        return Fields.line(COMMAND, host, spec, log, voters, index);
    }

    /**
     * The latest offer for this log, if a majority of its voters has that log. So neither a member that has missed a
     * change nor the directory of another cluster decides.
     */
    Optional<AdoptionOffer> decidedAmong(Collection<AdoptionOffer> all) {
        List<AdoptionOffer> same =
                all.stream().filter(offer -> offer.log.equals(log)).toList();
        return same.stream()
                .max(Comparator.comparingLong(AdoptionOffer::index))
                .filter(latest -> 2
                                * same.stream()
                                        .filter(offer -> latest.voters.contains(offer.host))
                                        .count()
                        > latest.voters.size());
    }
}
