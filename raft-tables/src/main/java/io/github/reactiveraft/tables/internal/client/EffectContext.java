package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.util.context.Context;

/**
 * Tells which delivery a call belongs to. It is kept in the call's Reactor context.
 *
 * @param id the id of the delivery
 * @param overtakes see {@link io.github.reactiveraft.tables.internal.protocol.KeyOptions#overtakes}
 * @param reserveKeys gives new keys that begin with the id, while a worker holds the lease
 */
public record EffectContext(String id, boolean overtakes, Optional<Supplier<String>> reserveKeys) {

    /** Returns a context that ties a call to the delivery with this id, even outside the chain of its effect. */
    public static Context binding(Context context, String id) {
        EffectContext present = context.getOrDefault(EffectContext.class, null);
        return present != null && present.id.equals(id)
                ? context
                : context.put(EffectContext.class, new EffectContext(id, false, Optional.empty()));
    }

    /** Whether members would find the id of this delivery in the given idempotency key. */
    boolean isIn(String key) {
        if (key.startsWith(id)) {
            return true;
        }
        DeliveryKey own = DeliveryKey.parse(id);
        DeliveryKey found = DeliveryKey.parse(key);
        return own != null
                && found != null
                && found.number() == own.number()
                && found.source().endsWith(own.source());
    }
}
