package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.ForwardingStateMachine;
import java.util.function.Supplier;

/** One of an application's three codecs, with the words by which an error names it. */
public final class NamedCodec<T> implements Supplier<Codec<T>> {

    private final String kind;
    private final Codecs<?, ?, ?> owner;
    private final Supplier<Codec<T>> codec;

    private NamedCodec(String kind, Codecs<?, ?, ?> owner, Supplier<Codec<T>> codec) {
        this.kind = kind;
        this.owner = owner;
        this.codec = codec;
    }

    /** The codec of the commands. */
    public static <C> NamedCodec<C> commands(Codecs<C, ?, ?> owner) {
        return new NamedCodec<>("command", owner, owner::commandCodec);
    }

    /** The codec of the queries. */
    public static <Q> NamedCodec<Q> queries(Codecs<?, Q, ?> owner) {
        return new NamedCodec<>("query", owner, owner::queryCodec);
    }

    /** The codec of results, answers and changes. */
    public static <R> NamedCodec<R> results(Codecs<?, ?, R> owner) {
        return new NamedCodec<>("result", owner, owner::resultCodec);
    }

    @Override
    public Codec<T> get() {
        return codec.get();
    }

    /** For example "command codec (commandCodec() of com.example.Auction)". */
    public String name() {
        Codecs<?, ?, ?> innermost = owner;
        while (innermost instanceof ForwardingStateMachine<?, ?, ?> wrapper) {
            innermost = wrapper.wrapped();
        }
        return kind + " codec (" + kind + "Codec() of " + innermost.getClass().getName() + ")";
    }
}
