package io.github.reactiveraft.api.internal.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedTextsTableTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            UNDECODABLE | Cannot be decoded: the codec returned null
            QUERY_FAILED | The query failed: java.lang.IllegalStateException: read them again
            UNKNOWN_QUESTION | n2 does not know this question: upgrade it
            UNKNOWN_ROUTE | No such route here; there are raft/v1/orders/main/[session, submit]
            UNKNOWN_ROUTE | Unknown route; there are raft/v1/orders/main/[session, submit]
            OTHER_CLUSTER_ID | OTHER_CLUSTER n1 belongs to another cluster
            NO_SUCH_GROUP | h1 is a host, and knows no group orders: check the name, or create the group
            CONCURRENT_CHANGE | The members have been changed since they were read, and are [n1]: read them again
            CONCURRENT_CHANGE | Another change has replaced this one: the members are [n1]
            FEATURE_LEVEL_TOO_LOW | The cluster is not at feature level 3 yet: send it again when all members are upgraded and run
            NOT_IN_SCHEMA_YET | 'command Bid' is not in the cluster's schema yet: send it again when all members are upgraded and run
            UNKNOWN_BUILT_IN | The service has no command 'raft-once', only [Bid]
            UNKNOWN_KEY_ALIAS | raft-once takes the fields 'key' and 'command', and no others
            UNKNOWN_KEY_OPTION | raft-once takes the fields 'key', 'command' and perhaps 'alias', and no others
            UNKNOWN_KEY_OPTION | A built-in command takes no idempotency key
            OLD_DELIVERY | This key is the id of an event that its consumer has passed long ago, so the command may have run before.
            """)
    void wordsCountOnlyIfNoReasonCameWithThem(FailureReason reason, String text) {
        String sentForAUser = ReleasedTexts.nameToSend(new RaftException.Rejected(text, null));

        assertThat(ReleasedTexts.reasonOf("", text)).isEqualTo(reason);
        assertThat(ReleasedTexts.reasonOf(sentForAUser, text)).isEqualTo(FailureReason.UNSPECIFIED);
        assertThat(ReleasedTexts.reasonOf("OF_A_LATER_RELEASE", text)).isEqualTo(FailureReason.UNSPECIFIED);
    }

    @Test
    void ordinaryRejectionIsSentWithoutAReason() {
        assertThat(ReleasedTexts.nameToSend(new RaftException.Rejected("No such seat", null)))
                .isEmpty();
    }

    @Test
    void wrapperIsSentWithTheReasonOfItsCause() {
        Throwable cause = FailureReason.UNDECODABLE.attachTo(new IllegalStateException("any words"));

        assertThat(ReleasedTexts.nameToSend(new RaftException.Rejected("other words", cause)))
                .isEqualTo("UNDECODABLE");
    }

    @Test
    void refusalsFollowTheNamesThatTheirSendersUse() {
        assertThat(reasonOf(Refused.Reason.OVERLOADED, ReleasedTexts.DISK_REFUSAL + StorageHealth.FULL))
                .isEqualTo(FailureReason.DISK_FULL);
        assertThat(reasonOf(Refused.Reason.OVERLOADED, ReleasedTexts.DISK_REFUSAL + StorageHealth.STALLED))
                .isEqualTo(FailureReason.DISK_STALLED);
        assertThat(reasonOf(Refused.Reason.GROUP, "This is group '" + HostAdmin.CATALOG_GROUP + "', the request is"))
                .isEqualTo(FailureReason.HOST_AND_SINGLE_NODE);
        assertThat(reasonOf(Refused.Reason.GROUP, "This is group 'my_hosts', the request is"))
                .isEqualTo(FailureReason.UNSPECIFIED);
    }

    @Test
    void onlyTheWholeTextIsTheRefusalOfAPage() {
        assertThat(ReleasedTexts.isBadPage(ReleasedTexts.BAD_LIMIT + -1)).isTrue();
        assertThat(ReleasedTexts.isBadPage("'abc'" + ReleasedTexts.BAD_CURSOR)).isTrue();
        assertThat(ReleasedTexts.isBadPage("Your bookmark" + ReleasedTexts.BAD_CURSOR))
                .isFalse();
    }

    private static FailureReason reasonOf(Refused.Reason reason, String text) {
        return ReleasedTexts.reasonOf(new Refused(reason, text));
    }
}
