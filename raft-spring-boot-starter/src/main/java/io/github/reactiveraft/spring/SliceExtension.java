package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.Codecs;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.springframework.boot.test.autoconfigure.TestSliceTestContextBootstrapper;
import org.springframework.boot.test.context.filter.annotation.StandardAnnotationCustomizableTypeExcludeFilter;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.TestContext;
import org.springframework.util.StringUtils;

/**
 * Ties a context of {@link RaftTest} to one test. Spring loads it on the test's thread, but does not tell it the test.
 */
final class SliceExtension implements TestInstancePreConstructCallback {

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SliceExtension.class);
    private static final ThreadLocal<ExtensionContext> TEST = new ThreadLocal<>();

    static ExtensionContext currentTest() {
        return requireNonNull(TEST.get(), "A context of @RaftTest can be loaded only for a test method");
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext test) {
        if (test.getTestMethod().isEmpty()) {
            throw new ExtensionConfigurationException(
                    "@RaftTest makes a cluster for each test: remove @TestInstance(PER_CLASS)");
        }
        TestContext spring = test.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(
                        test.getRequiredTestClass(),
                        type -> BootstrapUtils.resolveTestContextBootstrapper(type)
                                .buildTestContext(),
                        TestContext.class);
        TEST.set(test);
        // Not @DirtiesContext, which leaves the context of a disabled test to the next one.
        AutoCloseable end = () -> {
            TEST.remove();
            spring.markApplicationContextDirty(null);
        };
        test.getStore(NAMESPACE).put(SliceExtension.class, end);
    }

    static final class Bootstrapper extends TestSliceTestContextBootstrapper<RaftTest> {

        @Override
        protected String[] getProperties(Class<?> testClass) {
            // Each test starts an application, and needs neither its banner nor a thread that keeps it alive.
            String[] defaults = {
                "spring.main.banner-mode=off", "spring.main.log-startup-info=false", "spring.main.keep-alive=false"
            };
            return requireNonNull(StringUtils.concatenateStringArrays(defaults, super.getProperties(testClass)));
        }
    }

    static final class Components extends StandardAnnotationCustomizableTypeExcludeFilter<RaftTest> {

        Components(Class<?> testClass) {
            super(testClass);
        }

        @Override
        protected boolean isUseDefaultFilters() {
            return true;
        }

        @Override
        protected Set<Class<?>> getKnownIncludes() {
            return Set.of(Codecs.class, RaftCustomizer.class);
        }

        @Override
        protected Set<Class<?>> getComponentIncludes() {
            return Set.copyOf(List.of(getAnnotation().getClassArray("value")));
        }
    }
}
