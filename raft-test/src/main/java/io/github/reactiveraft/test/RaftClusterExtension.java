package io.github.reactiveraft.test;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Passes {@link RaftClusters} to test methods, and to {@code @BeforeEach} and {@code @AfterEach} methods. A plain
 * {@code @Test} runs with seed 1, and one with {@link Seeds} runs with several. The JUnit configuration parameter
 * {@code raft.seed} (in Maven {@code -Draft.seed=N}) overrides both.
 *
 * <p>After each test, every cluster is checked and closed: a run that failed fails the test. Other failures of the test
 * get a suppressed exception that says how to repeat it.
 */
public final class RaftClusterExtension
        implements ParameterResolver,
                TestTemplateInvocationContextProvider,
                TestExecutionExceptionHandler,
                AfterEachCallback {

    private static final Namespace NAMESPACE = Namespace.create(RaftClusterExtension.class);
    private static final String SEED = "raft.seed";
    private static final String SEED_OFFSET = "raft.seed-offset";
    private static final long DEFAULT_SEED = 1;

    /** Called by JUnit. */
    public RaftClusterExtension() {}

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RaftClusters.class
                && context.getTestMethod().isPresent();
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return clustersOf(context);
    }

    /**
     * Returns the {@link RaftClusters} of a test, for use by other JUnit extensions. It can be called as early as
     * during the construction of the test instance.
     *
     * @param context the context of a test method that runs with this extension
     */
    public static RaftClusters clustersOf(ExtensionContext context) {
        // JUnit 5 and 6 have different names for computeIfAbsent.
        RaftClusters clusters = existing(context);
        if (clusters == null) {
            clusters = clusters(context);
            context.getStore(NAMESPACE).put(RaftClusters.class, clusters);
        }
        return clusters;
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), Seeds.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        int count = AnnotationSupport.findAnnotation(context.getTestMethod(), Seeds.class)
                .map(Seeds::value)
                .orElseThrow();
        if (count < 1) {
            throw new ExtensionConfigurationException("@Seeds takes at least 1, but is " + count);
        }
        long offset =
                context.getConfigurationParameter(SEED_OFFSET, Long::valueOf).orElse(0L);
        return chosenSeed(context)
                .map(LongStream::of)
                .orElseGet(() -> LongStream.rangeClosed(1, count).map(seed -> seed + offset))
                .mapToObj(Invocation::new);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        RaftClusters clusters = existing(context);
        if (clusters != null) {
            Throwable hint = new Throwable(clusters.hint());
            hint.setStackTrace(new StackTraceElement[0]);
            thrown.addSuppressed(hint);
        }
        throw thrown;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        RaftClusters clusters = existing(context);
        if (clusters != null) {
            clusters.checkAndClose();
        }
    }

    private static @Nullable RaftClusters existing(ExtensionContext context) {
        return context.getStore(NAMESPACE).get(RaftClusters.class, RaftClusters.class);
    }

    private static RaftClusters clusters(ExtensionContext context) {
        long seed = chosenSeed(context)
                .orElseGet(() -> context.getStore(NAMESPACE).getOrDefault(SEED, Long.class, DEFAULT_SEED));
        String test = context.getRequiredTestClass().getName()
                + '#'
                + context.getRequiredTestMethod().getName();
        return new RaftClusters(seed, "mvn test -Dtest='" + test + "' -D" + SEED + '=' + seed);
    }

    private static Optional<Long> chosenSeed(ExtensionContext context) {
        return context.getConfigurationParameter(SEED, Long::valueOf);
    }

    /** One run of a test with one seed. */
    private record Invocation(long seed)
            implements TestTemplateInvocationContext, TestInstancePreConstructCallback, BeforeEachCallback {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "seed " + seed;
        }

        @Override
        public void prepareInvocation(ExtensionContext context) {
            context.getStore(NAMESPACE).put(SEED, seed);
        }

        /** JUnit 5.12 prepares no invocation, and with {@code PER_CLASS} it makes no instance for it. */
        @Override
        public void beforeEach(ExtensionContext context) {
            prepareInvocation(context);
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
            return ExtensionContextScope.TEST_METHOD;
        }

        /** JUnit prepares an invocation only after it has made the instance, which may need a cluster already. */
        @Override
        public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
            prepareInvocation(context);
        }
    }
}
