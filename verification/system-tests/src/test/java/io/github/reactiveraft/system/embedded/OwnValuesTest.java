package io.github.reactiveraft.system.embedded;

import static io.github.reactiveraft.system.embedded.SingleNode.LIMIT;
import static io.github.reactiveraft.system.embedded.SingleNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the application submits and receives stays as it was for everybody else. */
class OwnValuesTest {

    private static final String HALF = "key \uD83D";

    @TempDir
    Path directory;

    @Test
    void modifiedResultAnswerOrChangeReachesNobodyElse() {
        RaftNode<byte[], byte[], byte[]> node =
                SingleNode.started(new LastValue<>(Codec.bytes(), new byte[0]), directory);

        await(node.submit(new byte[] {1, 2, 3}))[0] = 0;
        await(node.read(new byte[0]))[1] = 0;
        await(node.watch(1).next()).value()[2] = 0;

        assertThat(await(node.watch(1).next()).value()).containsExactly(1, 2, 3);
        assertThat(await(node.read(new byte[0]))).containsExactly(1, 2, 3);
        node.close().block(LIMIT);
    }

    @Test
    void commandMayBeModifiedOnceItIsSubscribedTo() throws Exception {
        Codec<byte[]> withoutCopy = Codec.of(Function.identity(), Codec.bytes()::decode);
        RaftNode<byte[], byte[], byte[]> node =
                SingleNode.started(new LastValue<>(withoutCopy, new byte[0]), directory);
        byte[] command = {1, 2, 3};

        CompletableFuture<byte[]> result = node.submit(command).toFuture();
        Arrays.fill(command, (byte) 0);

        assertThat(result.get()).containsExactly(1, 2, 3);
        node.close().block(LIMIT);
    }

    @Test
    void commandWithHalfACharacterIsRejected() {
        RaftNode<String, String, String> node = SingleNode.started(LastValue.ofText(), directory);

        assertThatThrownBy(() -> await(node.submit(HALF)))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("unpaired surrogate");
        assertThatThrownBy(() -> await(node.submit("\uDE00\uD83D\uDE00"))).isInstanceOf(RaftException.Rejected.class);
        assertThat(await(node.submit(HALF + "\uDE00"))).isEqualTo(HALF + "\uDE00");
        node.close().block(LIMIT);
    }

    @Test
    void machineThatCutsACharacterInHalfStopsNoNode() {
        class Cutting extends LastValue<String> {
            Cutting() {
                super(Codec.utf8(), "");
            }

            @Override
            public String apply(String command, ApplyContext<String> context) {
                String cut = command.substring(0, HALF.length());
                return super.apply(cut + Codec.utf8().encode(cut).length, context);
            }
        }
        RaftNode<String, String, String> node = SingleNode.started(new Cutting(), directory);

        assertThat(await(node.submit(HALF + "\uDE00"))).isEqualTo(HALF + 5);
        assertThat(await(node.watch(1).next()).value()).isEqualTo(HALF + 5);
        assertThat(await(node.admin().takeSnapshot())).isPositive();

        node.close().block(LIMIT);
        RaftNode<String, String, String> again = SingleNode.started(new Cutting(), directory);
        assertThat(await(again.read(""))).endsWith("?5");
        again.close().block(LIMIT);
    }
}
