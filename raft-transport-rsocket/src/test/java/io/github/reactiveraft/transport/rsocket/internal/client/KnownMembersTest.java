package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownMembersTest {

    private static final Endpoint SEED = Endpoint.toReach("seed:1");
    private static final Endpoint OTHER = Endpoint.toReach("other:2");
    private static final Members WITH_SEED =
            Members.of("n1", "n2").at("n1", "seed:1").at("n2", "other:2");
    private static final Members WITHOUT_SEED = Members.of("n2").at("n2", "other:2");

    private final KnownMembers members = new KnownMembers(List.of(SEED));

    @Test
    void readsStayWithTheSeedsUntilTheMembersNameOneOfThem() {
        members.update(WITHOUT_SEED);
        assertThat(members.readers()).containsExactly(SEED);

        members.update(WITH_SEED);
        assertThat(members.readers()).containsExactly(SEED, OTHER);

        members.update(WITHOUT_SEED);
        assertThat(members.readers()).containsExactly(OTHER);
    }

    @Test
    void readsReturnToTheSeedsIfNoVoterHasAnAddress() {
        members.update(WITH_SEED);

        members.update(Members.of("n1", "n2"));

        assertThat(members.readers()).containsExactly(SEED);
        assertThat(members.all()).containsExactly(SEED);
    }
}
