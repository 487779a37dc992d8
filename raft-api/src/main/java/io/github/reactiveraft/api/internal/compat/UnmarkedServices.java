package io.github.reactiveraft.api.internal.compat;

import java.util.Map;

/**
 * Recognises a service without its marker. Members of 0.5 and 0.6 do not say whether a replica runs one, and drop that
 * from the reports that they pass on. An application's wrapper of the leader's execution hides the marker too.
 */
public final class UnmarkedServices {

    private UnmarkedServices() {}

    /** Every service has these two figures. */
    public static boolean isService(Map<String, Long> figures) {
        return figures.containsKey("failed") && figures.containsKey("bytes timers");
    }
}
