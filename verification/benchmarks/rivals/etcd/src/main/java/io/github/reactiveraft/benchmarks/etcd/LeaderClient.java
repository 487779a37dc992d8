package io.github.reactiveraft.benchmarks.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.GetResponse;
import io.github.reactiveraft.benchmarks.rivals.Daemons;
import io.github.reactiveraft.benchmarks.rivals.LeaderFinder;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A client that calls the leader directly, which is faster than through another member. */
final class LeaderClient {

    private final List<Endpoint> members;
    private final LeaderFinder<Endpoint> finder = new LeaderFinder<>(this::askMembers);

    LeaderClient(List<String> addresses) {
        // By default, jetcd uses a thread for each call that is being sent.
        ExecutorService executor =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(), Daemons.named("calls"));
        members = addresses.stream()
                .map(address -> new Endpoint(address, executor))
                .toList();
    }

    static ByteSequence ascii(String text) {
        return ByteSequence.from(text, StandardCharsets.US_ASCII);
    }

    /** Completes with the store's revision, which grows by one with every write. */
    void put(ByteSequence key, ByteSequence value, Completion completion) {
        call(keys -> keys.put(key, value), answer -> answer.getHeader().getRevision(), completion);
    }

    /** Linearizable, which is the default. */
    void get(ByteSequence key, ToLongFunction<GetResponse> number, Completion completion) {
        call(keys -> keys.get(key), number, completion);
    }

    private <A> void call(Function<KV, CompletableFuture<A>> request, ToLongFunction<A> number, Completion completion) {
        Endpoint leader = finder.leader();
        if (leader == null) {
            finder.await(found -> call(request, number, completion), completion::failed);
            return;
        }
        var unused = request.apply(leader.keys()).whenComplete((answer, error) -> {
            if (error == null) {
                completion.done(number.applyAsLong(answer));
            } else {
                // The call may have been executed, so it is not repeated. The next one searches for the leader first.
                finder.lost(leader);
                completion.failed(error);
            }
        });
    }

    private @Nullable Endpoint askMembers() {
        return members.stream().filter(Endpoint::isLeader).findFirst().orElse(null);
    }
}
