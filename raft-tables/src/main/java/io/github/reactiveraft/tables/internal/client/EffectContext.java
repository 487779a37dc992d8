package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * In the Reactor context of the calls that belong to a delivery.
 *
 * @param id that of the delivery
 * @param oldest see {@link io.github.reactiveraft.tables.internal.protocol.KeyOptions#oldest}
 * @param reserveKeys gives new keys that begin with the id, while a worker holds the lease
 */
public record EffectContext(String id, long oldest, Optional<Supplier<String>> reserveKeys) {

    /** What members read in a key; null unless that is the id of this very delivery. */
    @Nullable
    DeliveryKey ownIdIn(String key) {
        DeliveryKey own = DeliveryKey.parse(id);
        DeliveryKey found = key.equals(id) ? own : DeliveryKey.parse(key);
        return own != null
                        && found != null
                        && found.number() == own.number()
                        && found.source().endsWith(own.source())
                ? found
                : null;
    }
}
