package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.ClusterId;

/** Makes the parts of the ids of deliveries, which consumers use as idempotency keys. */
final class DeliveryKeys {

    /** A stamp has 19 digits, and so differs from any time in milliseconds. */
    private static final long FIRST_SOURCE = 10_000_000_000_000_000L;

    private DeliveryKeys() {}

    /**
     * What workers of all releases put into the id of an event, before its index and its number. It ends with the
     * length of that number, because an application may append digits to the id.
     */
    static long stampOf(ServiceState state, long number) {
        return hasSources(state)
                ? 100 * numberOf(state.position().history())
                        + Long.toString(number).length()
                : state.position().time();
    }

    /** Whether the ids of new events name this group, so that others recognise them. */
    static boolean hasSources(ServiceState state) {
        return state.log().isPresent() && !state.position().history().isEmpty();
    }

    /** Of the ids of the events that this group emits for a consumer. */
    static String sourceOf(ServiceState state, String consumer) {
        String history = state.position().history();
        return history.isEmpty() ? "" : consumer + "-" + numberOf(history);
    }

    private static long numberOf(String history) {
        return FIRST_SOURCE + Long.remainderUnsigned(ClusterId.parse(history).low(), FIRST_SOURCE);
    }
}
