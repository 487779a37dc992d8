package io.github.reactiveraft.test.mutants;

import java.util.Arrays;
import java.util.List;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the test classes that are its arguments: ends with 0 if all are green, with 1 and the first failure if not. */
final class TestSearch {

    private static final int NOTHING_TO_RUN = 2;

    private TestSearch() {}

    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        // Without BlockHound, which would come by itself: rewriting the JDK takes longer than most tests.
        LauncherConfig alone = LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .build();
        LauncherFactory.create(alone).execute(request(arguments), listener, new ExitOnFailure());
        System.exit(listener.getSummary().getTestsSucceededCount() > 0 ? 0 : NOTHING_TO_RUN);
    }

    private static LauncherDiscoveryRequest request(String[] classes) {
        List<? extends DiscoverySelector> selectors =
                Arrays.stream(classes).map(DiscoverySelectors::selectClass).toList();
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectors)
                .filters(TagFilter.excludeTags("sweep"))
                .configurationParameter("junit.jupiter.execution.timeout.testable.method.default", "1 m")
                // The transport's tests would turn their check for leaks on for the tests of all modules.
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "false")
                .build();
    }

    /** One failure is enough, and the later tests of broken code often run into their timeouts. */
    private static final class ExitOnFailure implements TestExecutionListener {

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                result.getThrowable().ifPresent(cause -> cause.printStackTrace(System.out));
                String source = test.getUniqueId().replaceAll(".*\\[class:([^]]*)].*", "$1");
                System.out.println(source.substring(source.lastIndexOf('.') + 1) + "." + test.getDisplayName());
                System.exit(1);
            }
        }
    }
}
