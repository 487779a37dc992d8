package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.UnfinishedChange;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Tells the leader whether a command whose key may contain the id of a delivery is a part of that delivery. */
final class KeyedCalls {

    private KeyedCalls() {}

    /** @param send submits the command anew, with its key and the given options */
    static <R> Mono<R> submit(
            String key, KeyOptions options, RunningEffects running, Function<KeyOptions, Mono<R>> send) {
        Mono<R> plain = send.apply(options);
        return DeferOnce.of(context -> {
            running.warnIfIdIsHidden(key);
            EffectContext bound = context.getOrDefault(EffectContext.class, null);
            EffectContext effect = bound != null && bound.isIn(key) ? bound : running.find(key);
            if (effect == null) {
                Mono<R> late =
                        UnfinishedChange.markAfterEarlierAttempts(Mono.defer(() -> send.apply(options.asLate())));
                return plain.onErrorResume(
                        FailureReason.OLD_DELIVERY::isReasonOf,
                        old -> late.onErrorMap(KeyOptions::areTooNew, tooNew -> old));
            }
            return effect.overtakes()
                    ? send.apply(options.overtaking()).onErrorMap(KeyOptions::areTooNew, tooNew -> beyondWindow())
                    : plain;
        });
    }

    /** The error if the receiving group is too old for wide windows, and would forget the keys of overtaken events. */
    private static RaftException beyondWindow() {
        return new RaftException.NewerVersion("This event has overtaken an unfinished one by " + BuiltIn.DELIVERY_WINDOW
                + " or more, so its command waits for that one, or until the receiving group is at feature level 4");
    }
}
