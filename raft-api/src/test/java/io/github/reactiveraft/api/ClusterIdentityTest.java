package io.github.reactiveraft.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterIdentityTest {

    private static final ClusterId ID = ClusterId.of(1, 2);
    private static final ClusterId PARENT = ClusterId.of(3, 4);

    static Stream<ClusterIdentity> origins() {
        return Stream.of(
                ClusterIdentity.of(ID), ClusterIdentity.restored(ID, null), ClusterIdentity.restored(ID, PARENT));
    }

    @ParameterizedTest
    @MethodSource("origins")
    void isReadAsItWasWrittenWhateverTheOrderOfTheBuffer(ClusterIdentity identity) {
        ByteBuffer bytes = ByteBuffer.allocate(ClusterIdentity.BYTES).order(ByteOrder.LITTLE_ENDIAN);

        identity.writeTo(bytes);

        assertThat(ClusterIdentity.readFrom(bytes.flip())).isEqualTo(identity);
        assertThat(bytes.hasRemaining()).isFalse();
        assertThat(origins()).containsOnlyOnce(identity);
    }

    @Test
    void bytesAreFlagsThenTheIdThenTheParent() {
        ByteBuffer bytes = ByteBuffer.allocate(ClusterIdentity.BYTES);

        ClusterIdentity.restored(ID, PARENT).writeTo(bytes);

        assertThat(HexFormat.of().formatHex(bytes.array())).isEqualTo("03" + ID + PARENT);
    }

    @ParameterizedTest
    @ValueSource(bytes = {2, 4, -1})
    void unknownFlagsAreRefused(byte flags) {
        ByteBuffer bytes = ByteBuffer.allocate(ClusterIdentity.BYTES).put(0, flags);

        assertThatIllegalArgumentException().isThrownBy(() -> ClusterIdentity.readFrom(bytes));
    }

    @Test
    void tooFewBytesAreRefused() {
        ByteBuffer bytes = ByteBuffer.allocate(ClusterIdentity.BYTES - 1);

        assertThatIllegalArgumentException().isThrownBy(() -> ClusterIdentity.readFrom(bytes));
    }

    @Test
    void textNamesTheOrigin() {
        assertThat(origins().map(ClusterIdentity::toString))
                .containsExactly(
                        ID.toString(),
                        ID + " (restored or recovered)",
                        ID + " (restored or recovered from " + PARENT + ")");
    }
}
