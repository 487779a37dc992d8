package io.github.reactiveraft.spring.example;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import org.reactivestreams.Publisher;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Named sequences of numbers. A command takes the next number of a name, and a query tells the last one. */
@Component
final class Sequences implements StateMachine<String, String, Long> {

    private final SortedMap<String, Long> last = new TreeMap<>();

    @Override
    public Long apply(String name, ApplyContext<Long> context) {
        return last.merge(name, 1L, Long::sum);
    }

    @Override
    public Long query(String name) {
        return last.getOrDefault(name, 0L);
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(JsonMapper.shared().writeValueAsBytes(last));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .map(whole -> JsonMapper.shared().readTree(Codec.bytes().decode(whole)))
                .doOnNext(saved -> {
                    last.clear();
                    saved.forEachEntry((name, number) -> last.put(name, number.asLong()));
                })
                .then();
    }

    @Override
    public Codec<String> commandCodec() {
        return Codec.of(
                name -> Codec.utf8().encode(checked(name)),
                bytes -> checked(Codec.utf8().decode(bytes)));
    }

    @Override
    public Codec<String> queryCodec() {
        return commandCodec();
    }

    @Override
    public Codec<Long> resultCodec() {
        return Codec.int64();
    }

    private static String checked(String name) {
        if (name.length() > 64) {
            throw new IllegalArgumentException("A name takes up to 64 characters, but has " + name.length());
        }
        return name;
    }
}
