package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

class CommandWindowTest {

    private static final int SMALL_COUNT = 50;

    private final Codecs<String, String, String> codecs = Codecs.of(Codec.utf8(), Codec.utf8(), Codec.utf8());
    private final Sinks.Many<String> results = Sinks.many().unicast().onBackpressureBuffer();
    private final List<String> sent = new ArrayList<>();

    @Test
    void windowOpensAgainWhenSmallResultsFollowALargeOne() {
        CommandWindow.submitAll(Flux.just("command").repeat(10_000), codecs, commands -> {
                    commands.subscribe(sent::add);
                    return results.asFlux();
                })
                .subscribe();

        results.emitNext("x".repeat(ReadAhead.MOST_BYTES), FAIL_FAST);
        assertThat(sent).hasSize(2);

        for (int count = 0; count < SMALL_COUNT; count++) {
            results.emitNext("small", FAIL_FAST);
        }
        assertThat(sent).hasSizeGreaterThan(SMALL_COUNT + 100);
    }
}
