package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.RaftException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

class VersionGateTest {

    /** Each command is its own version. */
    private record Numbers(Codec<Long> commandCodec, Codec<Long> queryCodec, Codec<Long> resultCodec)
            implements Codecs<Long, Long, Long> {
        @Override
        public int commandVersionOf(Long command) {
            return Math.toIntExact(command);
        }
    }

    private final Sinks.One<CommandVersions> answer = Sinks.one();
    private final VersionGate<Long> gate =
            new VersionGate<>(new Numbers(Codec.int64(), Codec.int64(), Codec.int64()), answer.asMono());

    @Test
    void soManyCommandsShareOneQuestionAndKeepTheirOrder() {
        List<Integer> passed = new ArrayList<>();
        IntStream.range(0, 10_000)
                .forEach(number -> gate.before(2L, Mono.just(number)).subscribe(passed::add));

        StepVerifier.create(gate.before(2L, Mono.just(0))).verifyError(RaftException.Overloaded.class);
        assertThat(answer.currentSubscriberCount()).isOne();
        answer.tryEmitValue(CommandVersions.parse("2 n1=2")).orThrow();

        assertThat(passed).hasSize(10_000).isSorted();
        StepVerifier.create(gate.before(3L, Mono.just(0))).verifyError(RaftException.NewerVersion.class);
    }

    @Test
    void codecsThatThrowFailOneCommand() {
        StepVerifier.create(gate.before(Long.MAX_VALUE, Mono.just(0))).verifyError(RaftException.Rejected.class);
    }
}
