package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Membership;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A change keeps its target until all of it is done")
class UnfinishedChangeTest {

    private static final Membership MOVED =
            MembershipSteps.withMember(voters(3), N3, member -> member.at("elsewhere:7000"));

    @Test
    void addressThatIsWantedWhileTheVotersChangeIsStillSet() {
        Membership joint =
                new Membership(voters(3).voters(), voters(2).voters(), voters(3).members(), MOVED);

        assertThat(MembershipSteps.next(joint, node -> true))
                .isEqualTo(voters(3).towards(MOVED));
    }

    @Test
    void newAddressDoesNotEndTheReplacementOfADirectory() {
        Membership target = MembershipSteps.withMember(MOVED, N2, member -> member.withData(77));

        assertThat(MembershipSteps.next(voters(3).towards(target), node -> true))
                .isEqualTo(MOVED.towards(target));
    }
}
