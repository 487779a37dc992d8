package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * Lets idempotency keys hold across shards. Before a command is sent, the shard that owns its key records the command's
 * target under that key, and so refuses a repetition that would go elsewhere.
 */
final class KeyTargets {

    private static final String SUFFIX = " raft-target";

    private final List<Calls> shards;

    KeyTargets(List<Calls> shards) {
        this.shards = shards;
    }

    Mono<Void> record(String key, Calls target) {
        if (key.isEmpty() || key.length() > KeyedCommand.MAX_KEY_LENGTH) {
            // There is nothing to record, because the command will be rejected for its invalid key.
            return Mono.empty();
        }
        String own = recordKey(key);
        return shards.get(ShardKey.shardOfKey(own, shards.size()))
                .submit(new BuiltIn.Target(shards.indexOf(target)), own)
                .onErrorMap(RaftException.class, KeyTargets::ofUnsentCommand);
    }

    /** The key under which a target is recorded. It keeps the start of the given key, which may be a delivery's id. */
    private static String recordKey(String key) {
        int room = KeyedCommand.MAX_KEY_LENGTH - SUFFIX.length();
        if (key.length() <= room) {
            return key + SUFFIX;
        }
        String hash = Hashes.of(Json.utf8(key));
        return key.substring(0, key.offsetByCodePoints(room - hash.length(), -1)) + hash + SUFFIX;
    }

    private static RaftException ofUnsentCommand(RaftException failure) {
        if (FailureReason.UNKNOWN_KEY_OPTION.isReasonOf(failure)) {
            return new RaftException.NewerVersion(
                    "The command was not sent: keys hold across shards only when all members are upgraded");
        }
        return failure.isDefinitelyNotDone()
                ? failure
                : new RaftException.Unavailable(
                        "The command was not sent, because the shard of its key has not answered: "
                                + failure.getMessage());
    }
}
