package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;

import io.github.reactiveraft.api.Codecs;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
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
        ExtensionContext.Store shared = test.getRoot().getStore(NAMESPACE);
        Class<?> testClass = test.getRequiredTestClass();
        TestContext spring = shared.get(testClass, TestContext.class);
        if (spring == null) {
            spring = BootstrapUtils.resolveTestContextBootstrapper(testClass).buildTestContext();
            shared.put(testClass, spring);
        }
        TEST.set(test);
        test.getStore(NAMESPACE).put(SliceExtension.class, new End(spring));
    }

    static RaftTest annotationOf(Class<?> testClass) {
        return requireNonNull(TestContextAnnotationUtils.findMergedAnnotation(testClass, RaftTest.class));
    }

    /** Not {@code @DirtiesContext}, which leaves the context of a disabled test to the next one. */
    @SuppressWarnings("deprecation") // JUnit 5.12 closes nothing else.
    private record End(TestContext spring) implements AutoCloseable, ExtensionContext.Store.CloseableResource {

        @Override
        public void close() {
            TEST.remove();
            spring.markApplicationContextDirty(null);
        }
    }

    /** The base classes for slices differ in Spring Boot 3 and 4, so this and {@link Components} use none. */
    static final class Bootstrapper extends SpringBootTestContextBootstrapper {

        @Override
        protected String[] getProperties(Class<?> testClass) {
            // Each test starts an application, and needs neither its banner nor a thread that keeps it alive.
            String[] defaults = {
                "spring.main.banner-mode=off", "spring.main.log-startup-info=false", "spring.main.keep-alive=false"
            };
            return requireNonNull(StringUtils.concatenateStringArrays(
                    defaults, annotationOf(testClass).properties()));
        }
    }

    /** Leaves the components that the test does not name out of the scan. */
    static final class Components implements ContextCustomizerFactory {

        @Override
        public ContextCustomizer createContextCustomizer(
                Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
            Set<Class<?>> included =
                    new HashSet<>(List.of(annotationOf(testClass).value()));
            included.addAll(List.of(Codecs.class, RaftCustomizer.class));
            return new Only(included);
        }
    }

    private static final class Only extends TypeExcludeFilter implements ContextCustomizer {

        private final Set<Class<?>> included;

        Only(Set<Class<?>> included) {
            this.included = included;
        }

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getBeanFactory().registerSingleton(Only.class.getName(), this);
        }

        @Override
        public boolean match(MetadataReader component, MetadataReaderFactory readers) throws IOException {
            for (Class<?> type : included) {
                TypeFilter filter = type.isAnnotation()
                        ? new AnnotationTypeFilter(type.asSubclass(Annotation.class))
                        : new AssignableTypeFilter(type);
                if (filter.match(component, readers)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Only only && included.equals(only.included);
        }

        @Override
        public int hashCode() {
            return included.hashCode();
        }
    }
}
