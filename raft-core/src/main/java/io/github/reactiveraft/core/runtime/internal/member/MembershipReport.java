package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * What a leader reports of the membership.
 *
 * @param percents how much of the log each member has
 */
record MembershipReport(Membership membership, SortedMap<NodeId, Integer> percents) {

    /** How many members there are, a byte for each in the order of names, then the membership. */
    Bytes encode() {
        Bytes encoded = MembershipCodec.encode(membership);
        ByteBuffer out = ByteBuffer.allocate(1 + percents.size() + encoded.length());
        out.put((byte) percents.size());
        percents.values().forEach(percent -> out.put(percent.byteValue()));
        return Bytes.of(out.put(encoded.buffer()).array());
    }

    /** @throws IllegalArgumentException if the bytes are no report */
    static MembershipReport decode(Bytes bytes) {
        ByteBuffer in = bytes.buffer();
        if (!in.hasRemaining()) {
            throw new IllegalArgumentException("No bytes for a membership");
        }
        byte[] values = new byte[Math.min(Byte.toUnsignedInt(in.get()), in.remaining())];
        in.get(values);
        Membership membership = MembershipCodec.decode(in);
        SortedMap<NodeId, Integer> percents = new TreeMap<>();
        for (NodeId node : membership.members().keySet()) {
            percents.put(node, percents.size() < values.length ? (int) values[percents.size()] : 0);
        }
        return new MembershipReport(membership, percents);
    }

    /**
     * Stands for the members by name and for those that a change leads to, whichever leader is asked; never 0, which
     * stands for any. Addresses and data do not count: the leader changes these by itself, which is no reason to refuse
     * what an operator asks for.
     */
    long version() {
        CRC32C checksum = new CRC32C();
        checksum.update(names(membership));
        checksum.update(names(membership.end()));
        return 1 + checksum.getValue();
    }

    private static ByteBuffer names(Membership membership) {
        SortedMap<NodeId, Member> names = new TreeMap<>(membership.members());
        names.replaceAll((node, member) -> new Member("", 0, member.isPreferred()));
        return MembershipCodec.encode(new Membership(membership.voters(), membership.outgoing(), names, null))
                .buffer();
    }

    Members members() {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        SortedSet<NodeId> learners = new TreeSet<>(membership.members().keySet());
        learners.removeAll(membership.voters());
        membership.members().forEach((node, member) -> {
            if (!member.address().isEmpty()) {
                addresses.put(node, member.address());
            }
        });
        SortedSet<NodeId> preferred = new TreeSet<>(membership.voters());
        preferred.removeIf(voter -> !membership.isPreferred(voter));
        return new Members(membership.voters(), learners, preferred, addresses, version());
    }

    boolean isDone() {
        return membership.target() == null && !membership.isJoint();
    }

    /** What has happened since an earlier report, in the order in which it happens to one member. */
    List<MemberStep> since(MembershipReport before) {
        List<MemberStep> steps = new ArrayList<>();
        SortedSet<NodeId> all = new TreeSet<>(before.membership.members().keySet());
        all.addAll(membership.members().keySet());
        for (NodeId node : all) {
            int percent = percents.getOrDefault(node, 0);
            boolean wasVoter = before.membership.hasVoter(node);
            if (!before.membership.hasMember(node)) {
                steps.add(new MemberStep(node, Kind.ADDED, percent));
            }
            if (!wasVoter && !membership.hasVoter(node) && percent > before.percents.getOrDefault(node, 0)) {
                steps.add(new MemberStep(node, Kind.CATCHING_UP, percent));
            }
            if (!wasVoter && membership.hasVoter(node)) {
                steps.add(new MemberStep(node, Kind.PROMOTED, percent));
            }
            if (wasVoter && !membership.hasVoter(node)) {
                steps.add(new MemberStep(node, Kind.DEMOTED, percent));
            }
            if (!membership.hasMember(node)) {
                steps.add(new MemberStep(node, Kind.REMOVED, percent));
            }
        }
        steps.sort(Comparator.comparing(MemberStep::kind));
        return steps;
    }
}
