package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.fuzz.HostileInputs;
import io.github.reactiveraft.api.fuzz.Mutator;
import io.github.reactiveraft.api.fuzz.Trials;
import io.github.reactiveraft.api.model.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

public class MembersTextCodecTest {

    private static final Members MEMBERS = Members.of("n1", "n2")
            .withLearner("n3")
            .at("n2", "host-2:7000")
            .at("n3", "[::1]:7000")
            .ledBy("n2");

    public static final Diagnosis DIAGNOSIS =
            new Diagnosis(Diagnosis.Cause.UNREACHABLE, List.of(NodeId.of("n2")), "n2 does not answer: start it");

    public static final List<MemberStatus> STATUSES = List.of(
            new MemberStatus(
                    NodeId.of("n1"),
                    "host-1:7000",
                    Optional.of(new RaftStatus(
                            NodeId.of("n1"),
                            Role.LEADER,
                            5,
                            Optional.of(NodeId.of("n1")),
                            9,
                            8,
                            7,
                            StorageHealth.FULL)),
                    Optional.empty()),
            new MemberStatus(
                    NodeId.of("n2"),
                    "host-2:7000",
                    Optional.of(new RaftStatus(NodeId.of("n2"), Role.FOLLOWER, 4, Optional.empty(), 1, 0, 0)),
                    Optional.of("is not counted")),
            new MemberStatus(NodeId.of("n3"), "", Optional.empty(), Optional.of("No answer in time")));

    @Test
    void whatIsWrittenIsRead() {
        List<PlannedStep> plan = List.of(new PlannedStep("[n1] and [n1, n2]", 0), new PlannedStep("[n1, n2]", 1));
        String cluster = MembersTextCodec.of(DIAGNOSIS, STATUSES);

        assertThat(MembersTextCodec.members(MembersTextCodec.of(MEMBERS))).isEqualTo(MEMBERS);
        assertThat(MembersTextCodec.plan(MembersTextCodec.of(plan))).isEqualTo(plan);
        assertThat(MembersTextCodec.plan(MembersTextCodec.of(List.of()))).isEmpty();
        assertThat(MembersTextCodec.diagnosis(cluster)).isEqualTo(DIAGNOSIS);
        assertThat(MembersTextCodec.statuses(cluster)).isEqualTo(STATUSES);
        for (Kind kind : Kind.values()) {
            MemberStep step = new MemberStep(NodeId.of("n4"), kind, 80);
            assertThat(MembersTextCodec.step(MembersTextCodec.of(step))).isEqualTo(step);
        }
    }

    @Test
    void whatOnlyLaterReleasesKnowIsPassedOver() {
        assertThat(MembersTextCodec.step("n1 PAINTED_GREEN 7")).isNull();
        assertThat(MembersTextCodec.diagnosis("BORED\t\tall are bored").cause()).isEqualTo(Diagnosis.Cause.UNEXPLAINED);
    }

    @Test
    void addressCannotNameAnotherMember() {
        assertThatThrownBy(() -> MembersTextCodec.of(Members.of("n1").at("n1", "host:1\nn2 voter")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void hostileTextIsReadOrRefused() {
        List<Consumer<String>> readers = List.of(
                text -> MembersTextCodec.of(MembersTextCodec.members(text)),
                MembersTextCodec::step,
                MembersTextCodec::plan,
                MembersTextCodec::diagnosis,
                MembersTextCodec::statuses);
        List<String> samples = List.of(
                MembersTextCodec.of(MEMBERS),
                "n4 ADDED 0",
                "1 [n1, n2]",
                MembersTextCodec.of(DIAGNOSIS, STATUSES),
                MembersTextCodec.of(DIAGNOSIS, STATUSES));

        Trials.ofInputs(MembersTextCodecTest.class, HostileInputs.COUNT).run(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int chosen = random.nextInt(samples.size());
            byte[] hostile = new Mutator(random)
                    .mutated(bytes(samples.get(chosen)), bytes(samples.get(random.nextInt(samples.size()))));
            try {
                readers.get(chosen).accept(MembersTextCodec.text(Bytes.of(hostile)));
            } catch (IllegalArgumentException refused) {
                assertThat(refused).hasMessageNotContaining("null");
            }
        });
    }

    private static byte[] bytes(String text) {
        Bytes encoded = MembersTextCodec.bytes(text);
        byte[] bytes = new byte[encoded.length()];
        encoded.buffer().get(bytes);
        return bytes;
    }
}
