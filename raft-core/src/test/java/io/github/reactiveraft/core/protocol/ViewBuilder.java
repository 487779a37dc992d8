package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import java.util.Collections;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Builds a {@link RaftView} from what a test cares about; the rest is that of a follower with an empty log. */
public final class ViewBuilder {

    private final NodeId self;
    private Membership membership;
    private Role role = Role.FOLLOWER;
    private long epoch;
    private long term;
    private @Nullable NodeId leader;
    private LogTerms log = LogTerms.EMPTY;
    private long durableIndex;
    private long commitIndex;
    private SortedMap<NodeId, Incarnation> incarnations = Collections.emptySortedMap();
    private long readRound;
    private boolean isHandover;
    private EntryId lastKnown = EntryId.NONE;

    public ViewBuilder(NodeId self, Membership membership) {
        this.self = self;
        this.membership = membership;
    }

    /** Begins with all that a view shows. */
    public static ViewBuilder from(RaftView view) {
        ViewBuilder builder = new ViewBuilder(view.self(), view.membership())
                .role(view.role(), view.epoch())
                .term(view.term(), view.leader())
                .log(view.log(), view.durableIndex(), view.commitIndex())
                .incarnations(view.incarnations())
                .readRound(view.readRound())
                .lastKnown(view.lastKnown());
        builder.isHandover = view.isHandover();
        return builder;
    }

    public ViewBuilder membership(Membership voters) {
        membership = voters;
        return this;
    }

    public ViewBuilder role(Role entered, long inEpoch) {
        role = entered;
        epoch = inEpoch;
        return this;
    }

    public ViewBuilder term(long current, @Nullable NodeId itsLeader) {
        term = current;
        leader = itsLeader;
        return this;
    }

    public ViewBuilder log(LogTerms terms, long durable, long committed) {
        log = terms;
        durableIndex = durable;
        commitIndex = committed;
        return this;
    }

    public ViewBuilder incarnations(SortedMap<NodeId, Incarnation> met) {
        incarnations = met;
        return this;
    }

    public ViewBuilder readRound(long latest) {
        readRound = latest;
        return this;
    }

    public ViewBuilder lastKnown(EntryId last) {
        lastKnown = last;
        return this;
    }

    public RaftView build() {
        return new RaftView(
                self,
                role,
                epoch,
                term,
                leader,
                MembershipHistory.of(0, membership),
                log,
                durableIndex,
                commitIndex,
                incarnations,
                readRound,
                isHandover,
                lastKnown,
                ClusterBindingState.unbound(1, IdentityOptions.WITHOUT_ID));
    }
}
