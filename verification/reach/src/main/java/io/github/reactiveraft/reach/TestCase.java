package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A test method that has passed when it was recorded.
 *
 * @param suite its class
 * @param id JUnit's unique id
 * @param cost what it took then
 */
record TestCase(Suite suite, String id, Cost cost) {

    /** What JUnit and the request take for each method, which no recording shows. */
    private static final Duration OVERHEAD = Duration.ofMillis(10);

    static String nameOf(Suite suite, String id) {
        Matcher method = Pattern.compile(".*/\\[[a-z-]+:(\\w+)\\(.*").matcher(id);
        return suite.shortName() + (method.matches() ? "." + method.group(1) : "");
    }

    String name() {
        return nameOf(suite, id);
    }

    /** Changes with the code of the test. */
    String fingerprint() {
        return Fingerprints.of(id, suite.fingerprint());
    }

    /** One figure for the cost. Waiting counts less than computing, because it leaves the processor to others. */
    Duration price() {
        return Collections.max(List.of(cost.processor(), cost.elapsed().dividedBy(4)))
                .plus(OVERHEAD);
    }
}
