package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.UnfinishedChange;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.internal.client.Calls;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import reactor.core.publisher.Mono;

/**
 * Sends a command with the keys that releases 0.4 and 0.5 make for a guest: 0.5 from the credentials too, and 0.4 also
 * from the cookies. They are always read, but written only while instances or leaders of those releases may run.
 *
 * @param onDoubt is told if such an instance or leader could run a repetition again
 */
record LegacyGuestKeys(RequestKey given, IdempotencyKeys settings, Calls shard, Runnable onDoubt) {

    /** @param suffix is appended to each idempotency key of the command */
    <R> Mono<R> submit(Command<R> command, String suffix) {
        String key = given.prefix() + suffix;
        String withCookies = given.formerPrefix() + suffix;
        String shared = given.identity() + suffix;
        KeyOptions withAlias = withCookies.equals(key) ? KeyOptions.NONE : KeyOptions.NONE.withAlias(withCookies);
        KeyOptions all = shared.equals(key) ? withAlias : withAlias.withSharedKey(shared);
        Mono<R> withoutOptions = shard.submit(command, key, withAlias);
        if (all.equals(KeyOptions.NONE)) {
            return withoutOptions;
        }
        Mono<R> withoutSharedKey = withoutOptions.onErrorResume(
                LegacyLeader::hasRejectedAlias, rejected -> inDoubt(shard.submit(command, withCookies)));
        Mono<R> underAllKeys = shared.equals(key)
                ? withoutSharedKey
                : Mono.defer(() -> shard.submit(command, key, all))
                        .onErrorResume(KeyOptions::areTooNew, rejected -> inDoubt(withoutSharedKey))
                        .doFirst(onDoubt);
        return UnfinishedChange.markAfterEarlierAttempts(
                settings.writesLegacyKeys()
                        ? underAllKeys
                        : shard.submit(command, key, all.keepingOneKey())
                                .onErrorResume(KeyOptions::areTooNew, rejected -> underAllKeys));
    }

    private <R> Mono<R> inDoubt(Mono<R> command) {
        return settings.mode() == RaftProperties.KeyMode.STRICT
                ? Mono.error(new RaftException.NewerVersion(
                        "The leader cannot protect a guest with cookies or credentials until it is upgraded"))
                : command.doFirst(onDoubt);
    }
}
