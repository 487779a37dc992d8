package io.github.reactiveraft.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Released clients and members recognise some answers by their words. Whoever rewords one changes both sides in this
 * checkout, so no other test notices that the released side no longer retries.
 */
class ReleasedTextsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tables/internal/protocol/Outcomes | The service is starting or migrating its data: try again in a moment
            tables/internal/protocol/Outcomes | yet: send it again when all members are upgraded and run
            core/protocol/ClusterBindingState | The receiver has had no handshake from this start of the sender yet
            core/runtime/internal/member/MembershipProposer | read them again
            core/runtime/internal/member/MembershipRequests | Another change has replaced
            core/runtime/internal/node/RequestRouter | does not know this question
            core/host/internal/GroupGateways | is a host, and knows no group
            transport/rsocket/internal/wire/ClientRequest | Unknown route; there are
            api/session/PayloadCodec | Cannot be decoded
            core/runtime/internal/read/PendingRead | The query failed
            core/runtime/internal/member/MembershipProposer | wait for its end and read them again
            core/runtime/internal/node/InboundRpcs | 'The disk takes no entries: '
            transport/rsocket/internal/server/ClusterIdCheck | 'OTHER_CLUSTER '
            transport/rsocket/internal/wire/RequestHeader | : check the addresses of peers
            tables/internal/machine/CommandCheck | is not at feature level
            tables/internal/machine/CommandCheck | has no idempotency keys
            tables/internal/protocol/Outcomes | is not at feature level
            tables/internal/machine/KeyedRun | an event that its consumer has passed long ago
            tables/internal/machine/QueryRunner | 'The service has no '
            tables/internal/machine/StateView | 'The limit of a page must be at least 1, but is '
            tables/internal/protocol/RangeKeys | ' is not the cursor of a page of this range'
            """)
    void senderStillHasTheWords(String sender, String words) throws IOException {
        String file = "/io/github/reactiveraft/" + sender + ".class";
        try (InputStream constants = Objects.requireNonNull(getClass().getResourceAsStream(file), file)) {
            assertThat(new String(constants.readAllBytes(), StandardCharsets.ISO_8859_1).contains(words))
                    .as("%s says '%s'", sender, words)
                    .isTrue();
        }
    }
}
