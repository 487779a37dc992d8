package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.TraceContext;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.runtime.Bench;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

/** Which waiting commands share a request, and how those that do stay independent of each other. */
class SharedRequestsTest implements ForwardWindow.Link {

    private static final Ticket TICKET = new Ticket(7, 1, 0);
    private static final int FREE_REQUESTS = Tuning.PRODUCTION.intOf(Limit.FREE_FORWARDS);
    private static final BatchOutcome DONE = new BatchOutcome.Done(Bytes.empty());

    private final Bench bench = new Bench();
    private final ForwardWindow window = new ForwardWindow(bench.group(), this, Mono::subscribe);
    private final List<List<Integer>> requests = new ArrayList<>();
    private final List<Sinks.One<List<BatchOutcome>>> answers = new ArrayList<>();
    private final List<Object> heard = new ArrayList<>();

    @BeforeEach
    void useUpTheFreeRequests() {
        IntStream.range(0, FREE_REQUESTS)
                .forEach(request -> submit(N2, TICKET, 0).subscribe());
        requests.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no ticket", "a trace", "another leader"})
    void commandGoesAloneAndKeepsItsPlaceIfItHas(String difference) {
        Mono<Bytes> odd = switch (difference) {
            case "no ticket" -> submit(N2, null, 3);
            case "a trace" ->
                submit(N2, TICKET, 3).contextWrite(Context.of(TraceContext.class, new TraceContext(Map.of())));
            default -> submit(N3, TICKET, 3);
        };
        Flux.merge(submit(N2, TICKET, 1), submit(N2, TICKET, 2), odd, submit(N2, TICKET, 4), submit(N2, TICKET, 5))
                .subscribe();

        IntStream.range(0, FREE_REQUESTS).forEach(request -> answer(request, DONE));

        assertThat(requests).containsExactly(List.of(1, 2), List.of(3), List.of(4, 5));
    }

    @Test
    void failureOfARequestReachesOnlyTheCallersThatStillWait() {
        BatchOutcome.Failed refused = new BatchOutcome.Failed(new RaftException.Overloaded("of the test"));
        Consumer<Throwable> dropped = heard::add;
        Disposable cancelled = submit(N2, TICKET, 1)
                .contextWrite(Context.of("reactor.onErrorDropped.local", dropped))
                .subscribe();
        submit(N2, TICKET, 2).subscribe(heard::add, heard::add);
        answer(0, DONE);

        cancelled.dispose();
        answer(FREE_REQUESTS, refused, refused);

        assertThat(heard).containsExactly(refused.cause());
    }

    @Test
    void commandThatIsCancelledWhileItIsClaimedDoesNotCancelTheOthers() {
        Disposable.Swap first = Disposables.swap();
        first.update(window.submit(N2, TICKET, Bytes.of(new byte[] {1}), () -> {
                    first.dispose();
                    return false;
                })
                .subscribe());
        submit(N2, TICKET, 2).subscribe(heard::add, heard::add);

        answer(0, DONE);
        answer(FREE_REQUESTS, DONE);

        assertThat(requests).containsExactly(List.of(2));
        assertThat(heard).containsExactly(Bytes.empty());
    }

    private Mono<Bytes> submit(NodeId leader, @Nullable Ticket ticket, int number) {
        return window.submit(leader, ticket, Bytes.of(new byte[] {(byte) number}), () -> true);
    }

    private void answer(int request, BatchOutcome... outcomes) {
        answers.get(request).tryEmitValue(List.of(outcomes)).orThrow();
    }

    @Override
    public boolean takesBatches() {
        return true;
    }

    @Override
    public @Nullable RaftException refusal(NodeId leader) {
        return null;
    }

    @Override
    public Mono<?> ping(NodeId leader) {
        return Mono.just(true);
    }

    @Override
    public Mono<List<BatchOutcome>> send(List<ForwardedCommand> commands, BooleanSupplier isOverdue) {
        requests.add(commands.stream()
                .map(command -> (int) command.payload().buffer().get())
                .toList());
        Sinks.One<List<BatchOutcome>> answer = Sinks.one();
        answers.add(answer);
        return answer.asMono();
    }
}
