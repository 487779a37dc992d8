package io.github.reactiveraft.core.runtime.internal.speed;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import io.github.reactiveraft.core.runtime.internal.leadership.Probations;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedTable;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The lines of a leader's question about speed, or of a member's answer. The first line has the sender's own fields.
 * Each other line begins with its kind, so that a later release can add kinds. Readers throw
 * {@link IllegalArgumentException}.
 */
record SpeedMessage(List<String> lines) {

    private static final String FAILED = "failed ";
    private static final String SLOW = "slow ";
    private static final String ROW = "row ";

    static SpeedMessage answer(Figures own, Probations probations) {
        return new SpeedMessage(List.of(own.encode())).with(FAILED, probations.encode().stream());
    }

    /** A question with the result of the last round, so that each member can go on from there as the next leader. */
    static SpeedMessage question(String first, Succession known) {
        return new SpeedMessage(List.of(first))
                .with(FAILED, known.probations().encode().stream())
                .with(SLOW, lines(known.slowMembers(), Slowness::encode))
                .with(ROW, lines(known.speeds().latest().rows(), Figures::encode));
    }

    private static <T> Stream<String> lines(SortedMap<NodeId, T> values, Function<T, String> encoder) {
        return values.entrySet().stream().map(one -> Fields.line(one.getKey(), encoder.apply(one.getValue())));
    }

    private SpeedMessage with(String kind, Stream<String> more) {
        return new SpeedMessage(
                Stream.concat(lines.stream(), more.map(line -> kind + line)).toList());
    }

    Bytes encode() {
        return Bytes.of(Codec.utf8().encode(String.join("\n", lines)));
    }

    static SpeedMessage decode(Bytes payload) {
        return new SpeedMessage(List.of(Codec.utf8().decode(payload.buffer()).split("\n", -1)));
    }

    Fields first() {
        return new Fields(lines.get(0));
    }

    void tell(Probations probations, Predicate<NodeId> isMember) {
        of(FAILED).forEach(in -> probations.learn(in, isMember));
    }

    SortedMap<NodeId, Slowness> slowMembers() {
        return byMember(SLOW, Slowness::decode);
    }

    SpeedTable table() {
        return new SpeedTable(byMember(ROW, Figures::decode));
    }

    private <T> SortedMap<NodeId, T> byMember(String kind, Function<Fields, T> decoder) {
        SortedMap<NodeId, T> values = new TreeMap<>();
        of(kind).forEach(in -> values.put(in.host(), decoder.apply(in)));
        return values;
    }

    private Stream<Fields> of(String kind) {
        return lines.stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> new Fields(line.substring(kind.length())));
    }
}
