package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps the head of one chain. A command with a negative id is invalid, and one in eight is urgent. */
class ChainMachine implements StateMachine<ChainMachine.Extend, String, Link> {
    private static final Codec<Link> LINKS = Codec.of(
            link -> ByteBuffer.allocate(Integer.BYTES + 3 * Long.BYTES)
                    .putInt(link.chain())
                    .putLong(link.number())
                    .putLong(link.id())
                    .putLong(link.hash())
                    .array(),
            bytes -> new Link(bytes.getInt(), bytes.getLong(), bytes.getLong(), bytes.getLong()));
    private static final Codec<Extend> COMMANDS = Codec.of(
            command -> ByteBuffer.allocate(Long.BYTES + command.paddingLength())
                    .putLong(command.id())
                    .array(),
            bytes -> new Extend(bytes.getLong(), bytes.remaining()));

    private final Consumer<Link> applied;
    Link head;

    record Extend(long id, int paddingLength) {}

    /** The same on threads that may block. */
    static final class Blocking extends ChainMachine implements BlockingStateMachine<Extend, String, Link> {
        Blocking(int chain, Consumer<Link> applied) {
            super(chain, applied);
        }

        @Override
        public void clear() {
            head = Link.start(head.chain());
        }

        @Override
        public Optional<QueryView<String, Link>> openView() {
            Link captured = head;
            return Optional.of(query -> captured);
        }
    }

    ChainMachine(int chain, Consumer<Link> applied) {
        this.head = Link.start(chain);
        this.applied = applied;
    }

    @Override
    public void validate(Extend command) {
        if (command.id() < 0) {
            throw new IllegalArgumentException("The id is negative");
        }
    }

    @Override
    public boolean bypassesCommandQueues(Extend command) {
        return command.id() % 8 == 0;
    }

    @Override
    public Link apply(Extend command, ApplyContext<Link> context) {
        head = head.next(command.id());
        applied.accept(head);
        context.emit(head);
        return head;
    }

    @Override
    public Link query(String query) {
        return head;
    }

    @Override
    public long digest() {
        return head.hash();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(LINKS.encode(head));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks).doOnNext(whole -> head = LINKS.decode(whole)).then();
    }

    @Override
    public Codec<Extend> commandCodec() {
        return COMMANDS;
    }

    @Override
    public Codec<String> queryCodec() {
        return Codec.utf8();
    }

    @Override
    public Codec<Link> resultCodec() {
        return LINKS;
    }
}
